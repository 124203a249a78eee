import { repositoryKey } from '../lib/forges/addresses';
import { own } from '../lib/own';
import { FreightWithStatus, Stage } from '../model';
import { fingerprint } from './decision/fingerprint';
import { declaredWrites } from './desired/declaredWrites';
import { declaredSteps } from './releasePlan/definition';

const destinations = new WeakMap<Stage, string>();

/**
 * Hashes the environment of a stage, and the branches and files to which it
 * writes. The hash is stored, so changing its input invalidates all baselines.
 */
export function destinationHash(stage: Stage): string {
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
    const hash = fingerprint([environment, [...new Set(places)].sort()]);
    destinations.set(stage, hash);
  }
  return destinations.get(stage)!;
}

/** The record that makes freight a stage's baseline, unless the stage has moved. */
export function baselineIn(stage: Stage, { status }: FreightWithStatus) {
  const baseline = status.baselineOf && own(status.baselineOf, stage.name);
  return baseline && baseline.destination === destinationHash(stage)
    ? baseline
    : undefined;
}

/** Whether freight is a baseline that nothing but a return to it has verified. */
export function isOnlyBaseline({ status }: FreightWithStatus): boolean {
  const { baselineOf, verifiedIn } = status;
  return (
    baselineOf !== undefined &&
    Object.keys(verifiedIn).every(stage => Object.hasOwn(baselineOf, stage))
  );
}
