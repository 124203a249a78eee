import { isRecord } from '@promotions/backstage-plugin-promotions-common/internal';
import { DraftSpec } from '@promotions/backstage-plugin-promotions-node/internal';
import { isDeepStrictEqual } from 'node:util';

const STAGE_NAME = '${{ stage.name }}';

/** The value that one stage has for a key. */
interface Entry {
  stage: string;
  value: unknown;
}

/**
 * Moves the keys that stages have in common to `spec.promotion`. Each stage keeps
 * its `strategy`, so that taking it over changes one word.
 */
export function sharePromotion({ stages, ...spec }: DraftSpec['spec']) {
  const keys = Object.keys(stages[0].promotion).filter(
    // A stage cannot unset a shared key.
    key => key !== 'strategy' && stages.every(it => key in it.promotion),
  );
  const shared = Object.fromEntries(
    keys.flatMap(key => {
      const entries = stages.map(({ name, promotion }) => ({
        stage: name,
        value: promotion[key],
      }));
      const patterns = entries.map(it => generalize(it, entries));
      const best = chooseBest(patterns, entries);
      return countMatches(best, entries) > 1 ? [[key, best]] : [];
    }),
  );
  return {
    ...spec,
    ...(Object.keys(shared).length > 0 && { promotion: shared }),
    stages: stages.map(stage => ({
      ...stage,
      promotion: Object.fromEntries(
        Object.entries(stage.promotion).filter(
          ([key, value]) => !matches(shared[key], { stage: stage.name, value }),
        ),
      ),
    })),
  };
}

/** Replaces the stage's name in a value wherever that makes it fit more stages. */
function generalize({ stage, value }: Entry, all: Entry[]): unknown {
  if (isRecord(value)) {
    return Object.fromEntries(
      Object.keys(value).map(key => [
        key,
        generalize(
          { stage, value: value[key] },
          all.map(it => ({ ...it, value: Object(it.value)[key] })),
        ),
      ]),
    );
  }
  if (typeof value !== 'string') {
    return value;
  }
  // In `dev-portal-dev`, only one occurrence is the stage.
  const parts = value.split(stage);
  const withOne = parts
    .slice(1)
    .map((_, n) =>
      [parts.slice(0, n + 1), parts.slice(n + 1)]
        .map(it => it.join(stage))
        .join(STAGE_NAME),
    );
  return chooseBest([value, ...withOne, parts.join(STAGE_NAME)], all);
}

/** Returns the first of the patterns that fit the most stages. */
function chooseBest(patterns: unknown[], entries: Entry[]): unknown {
  const counts = patterns.map(it => countMatches(it, entries));
  return patterns[counts.indexOf(Math.max(...counts))];
}

function countMatches(pattern: unknown, entries: Entry[]): number {
  return entries.filter(it => matches(pattern, it)).length;
}

function matches(pattern: unknown, { stage, value }: Entry): boolean {
  const json = JSON.stringify(pattern)?.replaceAll(STAGE_NAME, stage);
  return json !== undefined && isDeepStrictEqual(JSON.parse(json), value);
}
