import { ConflictError, InputError } from '@backstage/errors';
import {
  compareFreight,
  Freight,
  freightVersion,
  FreightWithStatus,
  type PreviewRequest,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  inStageOrder,
  isControlFlow,
  memberName,
  originName,
  PipelineSnapshot,
  StageGate,
  stageGates,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { EngineSnapshot } from './administration/rules';

/*
 * What requests name: stages, freight and gates of a pipeline.
 */

/** @throws InputError */
export function findStage(snapshot: PipelineSnapshot, name: string): Stage {
  const stage = snapshot.pipeline.stages.find(s => s.name === name);
  if (!stage) {
    throw new InputError(
      `stage: the pipeline has no stage ${name}; it has ${snapshot.pipeline.stages
        .map(s => s.name)
        .join(', ')}.`,
    );
  }
  return stage;
}

/** As {@link findFreight}; undefined where that throws. */
export function freightNamed(
  { freight }: PipelineSnapshot,
  idOrAlias: string,
): FreightWithStatus | undefined {
  // An alias that looks like the id of other freight does not hide it.
  return (
    freight.find(f => f.id === idOrAlias) ??
    freight.find(f => f.alias === idOrAlias)
  );
}

/** @throws InputError for a stage that nothing is promoted into */
export function assertHasSteps(stage: Stage): void {
  if (isControlFlow(stage)) {
    throw new InputError(
      `stage: ${stage.name} is a control-flow stage. Versions pass through it automatically.`,
    );
  }
}

/**
 * The freight by id or alias. The snapshot was read with it, however old it is.
 *
 * @throws InputError
 */
export function findFreight(
  snapshot: PipelineSnapshot,
  idOrAlias: string,
  field = 'freight',
): FreightWithStatus {
  const found = freightNamed(snapshot, idOrAlias);
  if (!found) {
    throw new InputError(
      `${field}: the pipeline has no freight with the id or alias ${idOrAlias}.`,
    );
  }
  return found;
}

/** Ids or aliases of all freight that a request names. */
export function namedIn(request: PreviewRequest): string[] {
  return [request.freight, ...(request.with ?? [])];
}

/**
 * The freight that a promotion is to carry, in the order of the stage.
 *
 * @throws InputError
 */
export function findMembers(
  snapshot: PipelineSnapshot,
  stage: Stage,
  request: PreviewRequest,
): FreightWithStatus[] {
  const members = [findFreight(snapshot, request.freight)];
  request.with?.forEach((name, n) => {
    const member = findFreight(snapshot, name, `with[${n}]`);
    const same = members.find(({ origin }) => origin === member.origin);
    if (same) {
      throw new InputError(
        `with[${n}]: the promotion already has ${memberName(
          same,
        )}. Name at most one version of each origin.`,
      );
    }
    members.push(member);
  });
  return inStageOrder(stage, members);
}

/**
 * A gate, or a freeze, by the id of its requirement.
 *
 * @param field - of the request, for the message
 * @throws InputError
 */
export function findGate(
  snapshot: PipelineSnapshot,
  stage: Stage,
  id: string,
  field = 'gate',
): StageGate {
  const gates = stageGates(snapshot, stage);
  const gate = gates.find(g => g.id === id);
  if (!gate) {
    throw new InputError(
      `${field}: ${stage.name} has no gate or freeze ${id}; it has ${
        gates.map(g => g.id).join(', ') || 'none'
      }.`,
    );
  }
  return gate;
}

/** @throws ConflictError */
export function assertActive({ summary }: EngineSnapshot): void {
  if (summary.state === 'Archived') {
    throw new ConflictError(
      'The pipeline is archived: the catalog no longer declares it. Declare it again to promote.',
    );
  }
}

/**
 * Freight is gone from a stage that asks for it no more: what people say about
 * it would never count.
 *
 * @throws ConflictError
 */
export function assertRequested(stage: Stage, freight: Freight): void {
  if (!stage.freight.some(request => request.origin === freight.origin)) {
    throw new ConflictError(
      `${stage.name} no longer takes versions of ${originName(
        freight.origin,
      )}, so ${freightVersion(freight)} can never enter it.`,
    );
  }
}

/** What freight is, without what has happened to it. */
export function withoutStatus(freight: FreightWithStatus): Freight {
  const { status: _status, ...rest } = freight;
  return rest;
}

/** The snapshot's freight in the order in which lists show it. */
export function newestFirst(freight: FreightWithStatus[]): FreightWithStatus[] {
  return [...freight].sort(compareFreight);
}

/** The members of a set, by their ids, other than the freight. */
export function otherMembers(
  snapshot: { freight: readonly FreightWithStatus[] },
  set: string[] | undefined,
  freight: string,
): FreightWithStatus[] {
  return (set ?? [])
    .filter(id => id !== freight)
    .flatMap(id => snapshot.freight.find(known => known.id === id) ?? []);
}
