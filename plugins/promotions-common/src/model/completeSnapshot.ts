import { PipelineSnapshot } from './snapshot';

/** Defaults for the facts that the caller of a released function omits. */
const DEFAULTS = {
  activeSteps: [],
  asking: [],
  desiredStates: [],
  earlierStays: [],
  originNotes: [],
  overrideContacts: [],
  passiveSteps: [],
  setupProblems: {},
  taskAuthorizations: [],
  unresolvedFailures: [],
  waits: [],
  incidents: undefined,
  pausedSince: undefined,
  releaseDefaults: undefined,
} satisfies Partial<PipelineSnapshot>;

type Fact = keyof typeof DEFAULTS;

/**
 * A snapshot whose loader has read every fact. An empty list means that there
 * are none, and `undefined` that a setting is off.
 */
export type CompleteSnapshot = PipelineSnapshot & {
  [Name in Fact]: (typeof DEFAULTS)[Name] extends undefined
    ? PipelineSnapshot[Name]
    : NonNullable<PipelineSnapshot[Name]>;
} & {
  /** When the catalog stopped declaring the pipeline. */
  archivedAt: string | undefined;
};

/** Only for the arguments of released functions. The backend loads every fact. */
export function withDefaultFacts<S extends PipelineSnapshot>(
  snapshot: S,
): S & CompleteSnapshot {
  const missing = Object.entries(DEFAULTS).filter(
    ([name, value]) => value && !snapshot[name as Fact],
  );
  return (
    missing.length > 0
      ? { ...snapshot, ...Object.fromEntries(missing) }
      : snapshot
  ) as S & CompleteSnapshot;
}
