/*
 * Causes that the product cannot see. It gets only their symptoms, as a real
 * controller would report them, and each ends only with its own remedy.
 */
import { MINUTE, Reading } from './Backend';

/** How a version's defect shows. It ends when another version runs. */
export type Symptom =
  | 'crashes'
  | 'neverReady'
  | 'failsVerification'
  | 'failsMigration'
  | 'leaksMemory';

export interface Defect {
  /** The version that introduced it. Later builds have it until one fixes it. */
  since: string;
  symptom: Symptom;
}

/** Causes that a commit deploys, and that end when its revert is deployed. */
export type CommittedCause = 'badSetting' | 'otherWorkload';

/** Causes that belong to a stage, whichever version it runs. */
export type StageCause = CommittedCause | 'dependencyOutage' | 'failedJob';

export function isCommitted(cause: string): cause is CommittedCause {
  return cause === 'badSetting' || cause === 'otherWorkload';
}

export interface Causes {
  /** By version. The stages share one object. */
  defects: Record<string, Defect>;
  inStage: StageCause[];
  /** Argo CD 3 names unhealthy resources only if it is configured to. */
  namesResources?: boolean;
  runningSince: number;
}

/** Long enough for the version to be verified first. */
const LEAK_MS = 10 * MINUTE;

/** Lists what is visibly wrong with a running version, apart from its tasks. */
export function findSymptoms(
  { defects, inStage, runningSince }: Causes,
  running = '',
  now: number,
): Array<Symptom | StageCause> {
  const symptom = defects[running]?.symptom;
  const isVisible =
    symptom === 'crashes' ||
    symptom === 'neverReady' ||
    (symptom === 'leaksMemory' && now - runningSince >= LEAK_MS);
  return isVisible ? [symptom, ...inStage] : inStage;
}

/** Returns the results of the health checks that fail, by their type. */
export function readSymptoms(
  causes: Causes,
  symptoms: Array<Symptom | StageCause>,
): Record<string, Reading> {
  const has = (...some: typeof symptoms) =>
    some.some(it => symptoms.includes(it));
  const resources = [
    ...(has('failedJob') ? ['CronJob report'] : []),
    ...(has('crashes', 'badSetting') ? ['Deployment app'] : []),
    ...(has('otherWorkload') ? ['Deployment billing'] : []),
  ];
  const readings: Record<string, Reading> = {};
  if (resources.length > 0) {
    const named = causes.namesResources ? resources : [];
    readings.Healthy = {
      status: 'False',
      reason: 'Degraded',
      message: ['Application app', ...named]
        .map(it => `${it} is Degraded.`)
        .join(' '),
      diagnosis: named.length > 0 ? { resources: named } : undefined,
    };
  } else if (has('neverReady')) {
    readings.Healthy = {
      status: 'Unknown',
      reason: 'Progressing',
      message: '0 of 3 pods are ready.',
      diagnosis: { health: 'notReady' },
    };
  }
  if (has('dependencyOutage', 'leaksMemory')) {
    readings.Available = { status: 'False', message: 'HTTP 503' };
  }
  return readings;
}
