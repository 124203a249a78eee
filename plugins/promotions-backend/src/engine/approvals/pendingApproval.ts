import {
  Freight,
  Promotion,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import {
  evaluateStepApproval,
  decideForApprovers,
  setForApprovers,
  stageGates,
  StepApproval,
  stepApprovals,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { queryPipeline } from '../changePipeline';
import { otherMembers } from '../lookup';
import { NO_ENVIRONMENTS } from '../../outbound/environments/Environments';
import { listSubstituteApprovers } from './invitees';
import { PipelineAccess } from '../PipelineAccess';
import { EngineSnapshot } from '../administration/rules';

/** The approvals that freight is waiting for. */
export interface PendingApproval {
  /** The current state of the waiting approval gates. */
  requirements: Requirement[];
  /** The running step that requests the approval. Absent for a gate. */
  step?: StepApproval;
  /**
   * The waiting promotion. Absent if the freight is only a candidate for
   * automatic promotion.
   */
  promotion?: Promotion;
  /** The other members of its set. */
  with?: Freight[];
  /**
   * Entity refs of users to exclude, because they have already decided or may
   * not approve.
   */
  except: string[];
  /** Replace the owners as the recipients of an approval without `from`. */
  substitutes?: string[];
}

/**
 * Returns the approvals that are needed now, which may have changed since the
 * wait began.
 *
 * @returns undefined if nothing is waiting any more
 */
export async function pendingApproval(
  access: PipelineAccess,
  pipelineId: string,
  stageName: string,
  freightId: string,
): Promise<PendingApproval | undefined> {
  const environments =
    (await access.environments?.current()) ?? NO_ENVIRONMENTS;
  const query = (snapshot: EngineSnapshot) => {
    const pending = pendingIn(snapshot, stageName, freightId, access.now());
    const substitutes = listSubstituteApprovers(
      access.configured,
      environments,
      snapshot.memberships?.get(stageName)?.environment.name,
    );
    return pending && substitutes.length > 0
      ? { ...pending, substitutes }
      : pending;
  };
  return queryPipeline(access, pipelineId, query, { freight: [freightId] });
}

/** Users with a permission cannot be listed, so the entity's owners stand in for them. */
export function listApprovers(
  { requirements, substitutes }: PendingApproval,
  entityRef: string,
): string[] {
  return requirements.flatMap(({ who = [] }) => {
    const people = who.filter(ref => !ref.startsWith('permission:'));
    return people.length > 0 ? people : (substitutes ?? [entityRef]);
  });
}

/**
 * Whether the train requests this approval together with those of its other members. The
 * approvals of steps and of an undo's members arise one by one, so each is requested separately.
 */
export function isRequestedByTrain({
  promotion,
  step,
}: PendingApproval): boolean {
  return promotion?.trainId !== undefined && !promotion.rollback && !step;
}

function pendingIn(
  snapshot: EngineSnapshot,
  stageName: string,
  freightId: string,
  now: Date,
): PendingApproval | undefined {
  const stage = snapshot.pipeline.stages.find(s => s.name === stageName);
  const freight = snapshot.freight.find(f => f.id === freightId);
  if (!stage || !freight || snapshot.summary.state === 'Archived') {
    return undefined;
  }
  const waits = snapshot.waits.some(
    wait =>
      wait.kind === 'approval' &&
      wait.stage === stageName &&
      wait.freight === freightId,
  );
  if (!waits) {
    return undefined;
  }
  const ofStep = pendingStepApproval(
    snapshot,
    stepApprovals(snapshot).filter(
      stepRequests =>
        stepRequests.stage === stageName && stepRequests.freight === freightId,
    ),
    now,
  );
  if (ofStep) {
    return {
      ...ofStep,
      with: otherMembers(snapshot, ofStep.promotion?.freight, freightId),
    };
  }
  const promotion = snapshot.promotions.find(
    ({ phase, stage: into, freight: moved }) =>
      phase === 'Pending' && into === stageName && moved.includes(freightId),
  );
  const requirements = decideForApprovers({
    snapshot,
    stage,
    freight,
    now,
  }).requirements.filter(
    ({ status, approval }) =>
      status === 'Waiting' && approval && !approval.unattainable,
  );
  const excluded = excludedFrom(requirements);
  const selfApproval = stageGates(snapshot, stage).some(
    ({ id, gate }) =>
      requirements.some(waiting => waiting.id === id) &&
      gate?.kind === 'approval' &&
      !gate.preventSelfApproval,
  );
  return {
    requirements,
    promotion,
    with: otherMembers(
      snapshot,
      setForApprovers(snapshot, stage, freightId),
      freightId,
    ),
    except: [
      ...new Set([
        ...excluded,
        ...(promotion && !selfApproval ? [promotion.requestedBy] : []),
      ]),
    ],
  };
}

/** Approvals of running steps take precedence over those of gates. */
function pendingStepApproval(
  snapshot: EngineSnapshot,
  stepRequests: StepApproval[],
  now: Date,
): PendingApproval | undefined {
  const open = stepRequests
    .map(step => ({
      step,
      requirement: evaluateStepApproval(snapshot, step, now),
    }))
    .filter(({ requirement }) => requirement.status === 'Waiting');
  if (open.length === 0) {
    return undefined;
  }
  const requirements = open.map(({ requirement }) => requirement);
  const [{ step }] = open;
  const mayApproveThemselves = open.some(
    each => !each.step.gate.preventSelfApproval,
  );
  return {
    requirements,
    step,
    promotion: snapshot.promotions.find(
      ({ id, phase }) => phase === 'Running' && id === step.work.id,
    ),
    except: [
      ...new Set([
        ...excludedFrom(requirements),
        ...(step.requestedBy && !mayApproveThemselves
          ? [step.requestedBy]
          : []),
      ]),
    ],
  };
}

/** Lists the approvers who have decided, or who created the version. */
function excludedFrom(requirements: Requirement[]): string[] {
  return requirements.flatMap(({ approval }) =>
    [...(approval?.approvals ?? []), ...(approval?.rejections ?? [])]
      .map(({ by }) => by)
      .concat(approval?.creator ?? []),
  );
}
