import {
  evaluateAvailability,
  snapshotIndex,
  displayVersion,
  requestFor,
  isVerifiedIn,
  ENGINE_ACTOR,
  isControlFlow,
  compareInstants,
  isOnlyBaseline,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  compareFreight,
  FreightWithStatus,
  Requirement,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { noChanges, PassChanges } from './changes';
import { PassContext } from './context';

/**
 * Maximum entries per stage and round, to keep a pass short. The next pass
 * continues.
 */
const MAX_ENTRIES = 500;

const AVAILABILITY: Array<Requirement['kind']> = [
  'origin',
  'rejected',
  'upstream',
  'soak',
];

/**
 * Passes freight through control-flow stages. Entry and verification are
 * backdated to when the requirements were met.
 */
export function planControlFlow(context: PassContext): PassChanges {
  const changes = noChanges();
  const { snapshot, now } = context;
  for (const stage of snapshot.pipeline.stages.filter(isControlFlow)) {
    const entries = snapshot.freight
      .filter(
        freight =>
          requestFor(stage, freight) &&
          !isOnlyBaseline(freight) &&
          !isVerifiedIn(freight.status, stage.name),
      )
      .flatMap(freight => {
        const decision = context.decide(stage, freight);
        return decision.verdict === 'Eligible'
          ? [
              {
                freight,
                at: metSince(stage, freight, decision.requirements, now),
              },
            ]
          : [];
      })
      // The newest enters last, so that it becomes current.
      .sort((a, b) => compareFreight(b.freight, a.freight))
      .slice(0, MAX_ENTRIES);
    for (const { freight, at } of entries) {
      const index = snapshotIndex(snapshot);
      const current = index.freight(
        index.current(stage.name, freight.origin) ?? '',
      );
      changes.entered.push({
        stage: stage.name,
        origin: freight.origin,
        freight: freight.id,
        since: at,
        passing: true,
        ...(current && compareFreight(freight, current) > 0 && { older: true }),
      });
      changes.verified.push({ stage: stage.name, freight: freight.id, at });
      changes.timeline.push({
        at: now.toISOString(),
        kind: 'stage.passed',
        actor: ENGINE_ACTOR,
        stage: stage.name,
        freight: freight.id,
        message: `${displayVersion(freight)} passed through ${stage.name}.`,
      });
    }
  }
  return changes;
}

/**
 * When the last requirement was met or overridden. Defaults to now for
 * requirements without `since`, such as expressions.
 */
function metSince(
  stage: Stage,
  freight: FreightWithStatus,
  requirements: Requirement[],
  now: Date,
): string {
  const at = now.toISOString();
  const { availableSince } = evaluateAvailability({ stage, freight, now });
  return requirements
    .filter(({ kind }) => !AVAILABILITY.includes(kind))
    .map(({ since }) => since ?? at)
    .reduce(
      (latest, since) => (compareInstants(since, latest) > 0 ? since : latest),
      availableSince ?? at,
    );
}
