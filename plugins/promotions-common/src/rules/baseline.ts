import { repositoryKey } from '../lib/forges/addresses';
import { own } from '../lib/own';
import { FreightWithStatus, Stage } from '../model';
import { fingerprint } from './decision/fingerprint';
import { declaredWrites } from './desired/declaredWrites';
import { declaredSteps } from './releasePlan/definition';

const destinations = new WeakMap<Stage, string[]>();

/**
 * Hashes the environment of a stage, and each branch and file to which it
 * writes. The hashes are stored, so changing their input invalidates all baselines.
 */
export function destinationHashes(stage: Stage): string[] {
  if (!destinations.has(stage)) {
    const targets = stage.promotion.forEachTarget ? stage.targets : [undefined];
    const places = declaredWrites({
      stage,
      steps: targets.flatMap(target =>
        declaredSteps(stage).map(step => ({ ...step, target: target?.name })),
      ),
      pipeline: { id: 'any', name: 'any', entityRef: 'component:default/any' },
      entity: {},
      images: ['any'],
    }).flatMap(({ destination: to, fields }) => [
      `${repositoryKey(to?.repository ?? '')} ${to?.branch ?? ''}`,
      ...fields.map(({ path }) => path),
    ]);
    const environment = stage.originalEnvironment ?? stage.environment;
    const parts = [{ environment }, ...new Set(places)];
    destinations.set(
      stage,
      parts.map(it => fingerprint(it).slice(0, 16)),
    );
  }
  return destinations.get(stage)!;
}

/** The record that makes freight a stage's baseline, unless the stage has moved. */
export function baselineIn(stage: Stage, { status }: FreightWithStatus) {
  const baseline = status.baselineOf && own(status.baselineOf, stage.name);
  const remains = (hash: string) => destinationHashes(stage).includes(hash);
  return baseline?.destination.split(' ').every(remains) ? baseline : undefined;
}

/** Whether freight is a baseline that nothing but a return to it has verified. */
export function isOnlyBaseline({ status }: FreightWithStatus): boolean {
  const { baselineOf, verifiedIn } = status;
  return (
    baselineOf !== undefined &&
    Object.keys(verifiedIn).every(stage => Object.hasOwn(baselineOf, stage))
  );
}
