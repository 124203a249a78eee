import { ConflictError, InputError } from '@backstage/errors';
import {
  compareFreight,
  Freight,
  FreightWithStatus,
  type PreviewRequest,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  displayVersion,
  inStageOrder,
  describeExternal,
  isControlFlow,
  memberName,
  originName,
  PipelineSnapshot,
  StageGate,
  stageGates,
  declaredOrigin,
  requestFor,
  requireFreight,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Actor } from './callers';
import { EngineSnapshot } from './administration/rules';

/* Finds the stages, freight and gates that requests refer to. */

/** @throws InputError */
export function findStage(snapshot: PipelineSnapshot, name: string): Stage {
  const stage = snapshot.pipeline.stages.find(s => s.name === name);
  if (!stage) {
    // Does not list the other stages, which may be hidden from the caller.
    throw new InputError(`stage: unknown stage ${name}.`);
  }
  return stage;
}

/**
 * Like {@link findStage}, for a command that needs a permission in the stage.
 *
 * @throws ConflictError if the stage has changed its environment since the
 * permission was checked
 */
export function findPermittedStage(
  snapshot: PipelineSnapshot,
  name: string,
  { permitted }: Pick<Actor, 'permitted'>,
): Stage {
  const stage = findStage(snapshot, name);
  if (permitted && permitted.environment !== stage.environment) {
    throw new ConflictError(
      `The environment of ${name} has just changed. Try again.`,
    );
  }
  return stage;
}

/** Like {@link findFreight}, but returns undefined instead of throwing. */
export function freightNamed(
  snapshot: PipelineSnapshot,
  idOrAlias: string,
): FreightWithStatus | undefined {
  requireFreight(snapshot, { freight: [idOrAlias] });
  const { freight } = snapshot;
  // IDs take precedence, so that an alias cannot shadow other freight.
  return (
    freight.find(f => f.id === idOrAlias) ??
    freight.find(f => f.alias === idOrAlias)
  );
}

/**
 * Pauses, overrides and skipped upstream stages only affect promotions.
 *
 * @throws InputError for an external stage
 */
export function assertNotExternal(stage: Stage): void {
  if (stage.external) {
    throw new InputError(
      `stage: ${describeExternal(
        stage,
      )} Change the version where that tool reads it, or take the stage over by changing its \`strategy\`.`,
    );
  }
}

/** @throws InputError for a control-flow or external stage */
export function assertTakesPromotions(stage: Stage): void {
  assertNotExternal(stage);
  if (isControlFlow(stage)) {
    throw new InputError(
      `stage: ${stage.name} is a control-flow stage. Versions pass through it automatically.`,
    );
  }
}

/**
 * Finds freight by ID or alias. A caller that requests it with the snapshot
 * saves a second read.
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
      `${field}: no version with the ID or alias ${idOrAlias} in the pipeline.`,
    );
  }
  return found;
}

/** Returns the IDs or aliases of all freight in a request. */
export function namedIn(request: PreviewRequest): string[] {
  return [request.freight, ...(request.with ?? [])];
}

/**
 * Returns the freight of a promotion request, in the order of the stage's
 * origins.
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
        )}. Specify at most one version per origin.`,
      );
    }
    members.push(member);
  });
  return inStageOrder(stage, members);
}

/**
 * Finds a gate or freeze by its requirement ID.
 *
 * @param field - the request field, for the error message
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
      `${field}: unknown requirement or freeze ${id} in ${
        stage.name
      }. Available: ${gates.map(g => g.id).join(', ') || 'none'}.`,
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
 * Approvals and overrides would never apply to freight whose origin the stage
 * no longer requests.
 *
 * @throws ConflictError
 */
export function assertRequested(stage: Stage, freight: Freight): void {
  if (!requestFor(stage, freight)) {
    throw new ConflictError(
      `${stage.name} no longer takes versions from ${originName(
        declaredOrigin(freight),
      )}, so ${displayVersion(freight)} can never enter it.`,
    );
  }
}

export function withoutStatus(
  freight: Freight & { status?: unknown },
): Freight {
  const { status: _status, ...rest } = freight;
  return rest;
}

export function newestFirst(freight: FreightWithStatus[]): FreightWithStatus[] {
  return [...freight].sort(compareFreight);
}

/** Returns the members of a set other than the given freight. */
export function otherMembers(
  snapshot: { freight: readonly FreightWithStatus[] },
  set: string[] | undefined,
  freight: string,
): FreightWithStatus[] {
  return (set ?? [])
    .filter(id => id !== freight)
    .flatMap(id => snapshot.freight.find(each => each.id === id) ?? []);
}
