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

/** Causes that belong to a stage, whichever version it runs. */
export type StageCause = 'badSetting' | 'dependencyOutage' | 'failedJob';

export interface Causes {
  /** By version. The stages share one object. */
  defects: Record<string, Defect>;
  inStage: StageCause[];
  /** Whether the last commit that the controller deployed was the bad setting. */
  isSettingLast?: boolean;
  /** Argo CD 3 names unhealthy resources only if it is configured to. */
  namesResources?: boolean;
  runningSince: number;
}

export const BAD_COMMIT = 'badc0de0';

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
  ];
  const readings: Record<string, Reading> = {};
  if (resources.length > 0) {
    const named = causes.namesResources ? resources : [];
    const commits = causes.isSettingLast ? [BAD_COMMIT] : undefined;
    readings.Healthy = {
      status: 'False',
      reason: commits ? 'OtherChange' : 'Degraded',
      message: ['Application app', ...named]
        .map(it => `${it} is Degraded.`)
        .join(' '),
      diagnosis: { commits, ...(named.length > 0 && { resources: named }) },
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
