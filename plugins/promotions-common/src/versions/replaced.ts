import { Artifact, CurrentFreight, Freight, Stage } from '../model';
import { compareInstants } from '../lib/time/instant';

/** Identifies what an artifact is a version of. */
export function artifactSlot(artifact: Artifact): string {
  const { kind, name } = artifact;
  const repository = 'repository' in artifact ? artifact.repository : '';
  return JSON.stringify([kind, name, repository]);
}

/** Whether both are versions of the same artifacts. */
export function hasSameSlots(
  a: Pick<Freight, 'artifacts'>,
  b: Pick<Freight, 'artifacts'>,
): boolean {
  const slotsOf = ({ artifacts }: Pick<Freight, 'artifacts'>) =>
    artifacts.map(artifactSlot).sort().join();
  return slotsOf(a) === slotsOf(b);
}

/**
 * Returns the current freight that no longer runs, because the stage's steps
 * have since deployed the same image or chart from another origin. This only
 * arises if the document does not declare the origins as alternatives.
 */
export function overwrittenFreight(
  stage: Stage,
  current: ReadonlyArray<
    Pick<CurrentFreight, 'stage' | 'freight' | 'since' | 'promotionId'>
  >,
  freightOf: (id: string) => Pick<Freight, 'artifacts'> | undefined,
): string[] {
  const entries = current.filter(entry => entry.stage === stage.name);
  if (entries.length < 2 || !deploysOriginsAlike(stage)) {
    return [];
  }
  return entries
    .filter(entry => {
      const freight = freightOf(entry.freight);
      return (
        freight?.artifacts.some(
          ({ kind }) => kind === 'image' || kind === 'chart',
        ) &&
        entries.some(later => {
          const other = freightOf(later.freight);
          return (
            compareInstants(later.since, entry.since) > 0 &&
            other !== undefined &&
            hasSameSlots(freight, other)
          );
        })
      );
    })
    .map(({ freight }) => freight);
}

/**
 * Matches an expression with which steps can deploy each origin to its own destination: one
 * that reads the freight's origin, labels or metadata.
 */
const SELECTS_DESTINATION = /freight\W+(origin|labels|metadata)/;

function deploysOriginsAlike({ promotion }: Stage): boolean {
  return (
    promotion.steps.length > 0 &&
    !promotion.together &&
    !SELECTS_DESTINATION.test(JSON.stringify(promotion))
  );
}
