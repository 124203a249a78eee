import {
  PipelineSummary,
  Stage,
  StagePermission,
} from '@promotions/backstage-plugin-promotions-common';
import { NotFoundError } from '@backstage/errors';
import {
  fleetEnvironment,
  isControlFlow,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { memberId, StoredTrain } from '../../database/types';
import { PipelineAccess } from '../../engine/PipelineAccess';
import { Caller } from '../../permissions/Caller';
import { mapMembers } from './mapMembers';

/** A member that the caller may view. */
export interface VisibleMember {
  summary: PipelineSummary;
  /** Of a removed stage, only the name and the former environment are known. */
  stage: Pick<Stage, 'name' | 'labels' | 'environment'>;
  /** The environments of the visible stages that follow it. */
  onward: string[];
  may(permission: StagePermission): Promise<boolean>;
}

export type VisibleMembers = Map<string, VisibleMember>;

/** Returns the members of a train that the caller may view, by ID. */
export async function listVisibleMembers(
  { store }: PipelineAccess,
  caller: Caller,
  { members }: StoredTrain,
): Promise<VisibleMembers> {
  const ids = [...new Set(members.map(it => it.pipelineId))];
  const opened = (
    await mapMembers(ids, id => store.getPipelineWithDocument(id))
  ).filter(it => !!it);
  const readable = await caller.readable(opened.map(it => it.summary));
  const visible: VisibleMembers = new Map();
  for (const { summary, pipeline } of opened.filter(it =>
    readable.some(({ id }) => id === it.summary.id),
  )) {
    const stages = await caller.stagesOf(summary, pipeline);
    const view = await caller.stageView(summary, stages);
    for (const member of members.filter(
      it => it.pipelineId === summary.id && view.sees(it.stage),
    )) {
      const stage = stages.find(it => it.name === member.stage) ?? {
        name: member.stage,
        labels: {},
        ...member.requester.permitted,
      };
      const onward = listNextStages(stages, member.stage)
        .filter(it => view.sees(it.name))
        .map(fleetEnvironment);
      visible.set(memberId(member), {
        summary,
        stage,
        onward,
        may: permission => caller.mayInStage(permission, summary, stage),
      });
    }
  }
  return visible;
}

/** @throws NotFoundError if the train does not exist, or the caller may view none of its members */
export async function loadVisibleTrain(
  access: PipelineAccess,
  caller: Caller,
  id: string,
) {
  const train = await access.store.getTrain({ id });
  const visible = train && (await listVisibleMembers(access, caller, train));
  if (!train || !visible?.size) {
    throw new NotFoundError(
      'Train not found, or you do not have access to it.',
    );
  }
  return { train, visible };
}

/** Whether the caller has a permission in all of these members. A hidden one counts as denied. */
export async function mayInAll(
  visible: VisibleMembers,
  permission: StagePermission,
  members: Array<{ pipelineId: string; stage: string }>,
): Promise<boolean> {
  const allowed = await Promise.all(
    members.map(it => visible.get(memberId(it))?.may(permission)),
  );
  return allowed.every(Boolean);
}

/** Lists the stages that deploy directly after a stage. */
function listNextStages(stages: Stage[], name: string): Stage[] {
  return stages
    .filter(it =>
      it.freight.some(({ sources }) => sources.stages.includes(name)),
    )
    .flatMap(it => (isControlFlow(it) ? listNextStages(stages, it.name) : it));
}
