import { repositoryKey } from '../lib/forges/addresses';
import { own } from '../lib/own';
import { FreightWithStatus, Stage } from '../model';
import { fingerprint } from './decision/fingerprint';
import { DeclarationsOf, declaredWrites } from './desired/declaredWrites';
import { declaredSteps } from './releasePlan/definition';

const destinations = new WeakMap<Stage, string[]>();

/** Files that a step may write if its `path` is a folder. */
const FOLDER_FILES = [
  'kustomization.yaml',
  'kustomization.yml',
  'Kustomization',
  'Chart.yaml',
];

/**
 * Stands in for the declarations of the step runners, which the rules cannot access. It assumes
 * that a step may write every file that its `path` can refer to.
 */
const anyStep: DeclarationsOf = () => ({
  versionFields: ({ path = '' }) =>
    ['', ...FOLDER_FILES].map(file => ({ path: `${path}/${file}`, key: '' })),
});

/**
 * Hashes the environment of a stage, and each branch and file to which it
 * writes. The hashes are stored, so changing their input invalidates all baselines.
 */
function destinationHashes(stage: Stage, runnerOf: DeclarationsOf): string[] {
  const targets = stage.promotion.forEachTarget ? stage.targets : [undefined];
  const places = declaredWrites({
    stage,
    steps: targets.flatMap(target =>
      declaredSteps(stage).map(step => ({ ...step, target: target?.name })),
    ),
    pipeline: { id: 'any', name: 'any', entityRef: 'component:default/any' },
    entity: {},
    images: ['any'],
    runnerOf,
  }).flatMap(({ destination: to, fields }) => [
    `${repositoryKey(to?.repository ?? '')} ${to?.branch ?? ''}`,
    ...fields.map(({ path }) => path),
  ]);
  const environment = stage.originalEnvironment ?? stage.environment;
  return [{ environment }, ...new Set(places)].map(part =>
    fingerprint(part).slice(0, 16),
  );
}

function mayWriteTo(stage: Stage, hash: string): boolean {
  if (!destinations.has(stage)) {
    destinations.set(stage, destinationHashes(stage, anyStep));
  }
  return destinations.get(stage)!.includes(hash);
}

/** Returns the `destination` to store with a baseline of the stage. */
export function baselineDestination(
  stage: Stage,
  runnerOf: DeclarationsOf,
): string {
  return destinationHashes(stage, runnerOf)
    .filter(hash => mayWriteTo(stage, hash))
    .join(' ');
}

/**
 * Returns the record that makes the freight the stage's baseline. Undefined if the stage's
 * environment, branches or files have changed since the baseline was recorded.
 */
export function baselineIn(stage: Stage, { status }: FreightWithStatus) {
  const baseline = status.baselineOf && own(status.baselineOf, stage.name);
  const remains = (hash: string) => mayWriteTo(stage, hash);
  return baseline?.destination.split(' ').every(remains) ? baseline : undefined;
}

/**
 * Whether the freight is a baseline that no other stage has verified. A stage can verify its
 * own baseline after a rollback to it, which does not count.
 */
export function isOnlyBaseline({ status }: FreightWithStatus): boolean {
  const { baselineOf, verifiedIn } = status;
  return (
    baselineOf !== undefined &&
    Object.keys(verifiedIn).every(stage => Object.hasOwn(baselineOf, stage))
  );
}

/** Whether the stage adopted the freight after a restore, and has not verified it since. */
export function isAdoptedIn(stage: string, { status }: FreightWithStatus) {
  return own(status.baselineOf ?? {}, stage)?.adopted === true;
}
