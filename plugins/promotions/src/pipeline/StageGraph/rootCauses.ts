import {
  BoardStage,
  Decision,
  FreightWithStatus,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import {
  awaitedStages,
  memberDecisions,
  RootCause,
  rootCauses,
} from '@promotions/backstage-plugin-promotions-common/pages';

/** Returns the root causes of one requirement, for the member that has it. */
export function causesOf(
  stages: BoardStage[],
  freightById: ReadonlyMap<string, FreightWithStatus>,
  decision: Decision,
  requirement: Requirement,
): RootCause[] {
  const member = memberDecisions(decision).find(({ requirements }) =>
    requirements.includes(requirement),
  );
  const freight = member && freightById.get(member.freight);
  return freight
    ? rootCauses({
        stages,
        board: { freight: [...freightById.values()] },
        stage: decision.stage,
        freight,
        requirements: [requirement],
      })
    : [];
}

/**
 * Returns the upstream stages that the version has yet to pass, if nothing else
 * blocks it.
 */
export function awaitedBy(
  stages: BoardStage[],
  freightById: ReadonlyMap<string, FreightWithStatus>,
  decision: Decision,
): string[] {
  const causes = memberDecisions(decision)
    .flatMap(({ requirements }) => requirements)
    .flatMap(it => causesOf(stages, freightById, decision, it));
  return awaitedStages(decision, causes);
}
