import {
  Artifact,
  Freight,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  baselineDestination,
  mainOrigins,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { freightId } from '../../../planner/versions/freightId';
import { withBaseline } from '../../../planner/pass/state/freight';
import {
  RECENT_PROMOTIONS,
  WritingStep,
  WrittenField,
} from '../../../database/promotions/versionFields';
import { changePipeline } from '../../../engine/changePipeline';
import { withUnlistedFreight } from '../../../engine/commands/freight/createFreight';
import { withLookups } from '../../../engine/commands/freight/missingArtifacts';
import { Write, writesTo } from '../writes';
import { findReplaced } from './findReplaced';
import { PipelineAccess } from '../../../engine/PipelineAccess';
import { EngineSnapshot } from '../../../engine/administration/rules';

/** Queries the sources of artifacts for whether they exist. Never rejects. */
export type LookUpArtifacts = (
  snapshot: EngineSnapshot,
  artifacts: Artifact[],
) => Promise<Parameters<typeof withLookups>[2]>;

interface Dependencies {
  access: PipelineAccess;
  lookUpArtifacts?: LookUpArtifacts;
}

interface FirstRelease {
  stage: string;
  release: Freight;
  write: Write;
}

/**
 * Records what the first promotion of each origin replaced in a stage.
 *
 * @param fieldsOf - returns the fields of a write, with their replaced values
 */
export async function recordBaselines(
  dependencies: Dependencies,
  {
    snapshot,
    stage,
    steps,
  }: { snapshot: EngineSnapshot; stage: Stage; steps: WritingStep[] },
  fieldsOf: (write: Write, step: WritingStep) => Promise<WrittenField[]>,
): Promise<void> {
  // The first promotion may no longer be among the steps.
  if (new Set(steps.map(it => it.promotionId)).size >= RECENT_PROMOTIONS) {
    return;
  }
  const landed = steps.flatMap(step =>
    (step.record
      ? writesTo({ ...step.record, target: step.target }, steps)
      : []
    )
      .filter(it => it.commit && it.promotionId === step.promotionId)
      .map(write => ({ write, step })),
  );
  for (const origin of mainOrigins(stage.freight)) {
    const known = snapshot.freight.filter(it => it.origin === origin);
    const first = landed
      .flatMap(({ write }) =>
        known
          .filter(({ id }) => write.freight.includes(id))
          .map(release => ({ stage: stage.name, release, write })),
      )
      .at(-1);
    if (!first || hasEarlierRelease(snapshot, first)) {
      continue;
    }
    const hasBaseline = known.some(it => it.status.baselineOf?.[stage.name]);
    const byTarget = new Map<string | undefined, WrittenField[]>();
    for (const { write, step } of landed) {
      if (write.promotionId === first.write.promotionId && !write.unchanged) {
        // Once a baseline exists, use the stored fields, so that later
        // observations do not read git.
        const all = hasBaseline
          ? step.record!.fields
          : await fieldsOf(write, step);
        const own = all.filter(it => it.origin === origin);
        byTarget.set(step.target, own.concat(byTarget.get(step.target) ?? []));
      }
    }
    const changed = [...byTarget.values()].filter(
      fields => !isBaselineDecided(snapshot, first, fields),
    );
    if (changed.length > 0) {
      await saveBaselines(dependencies, snapshot, first, changed);
    }
  }
}

/**
 * Whether the stage had a release before this one. Then this is not the first
 * promotion: the real one has been archived.
 */
function hasEarlierRelease(
  { freight }: EngineSnapshot,
  { stage, release, write }: FirstRelease,
): boolean {
  return freight.some(
    ({ origin, status }) =>
      origin === release.origin &&
      [
        status.baselineOf?.[stage]?.replacedAt,
        status.verifiedIn[stage]?.verifiedAt,
      ].some(at => at && at < write.startedAt),
  );
}

/**
 * Whether a target needs no new baseline: it had no version before the first
 * promotion, or the stage already has a record of that version.
 */
function isBaselineDecided(
  { freight }: EngineSnapshot,
  { stage, release }: FirstRelease,
  fields: WrittenField[],
): boolean {
  const known = freight.filter(it => it.origin === release.origin);
  const recorded = known.filter(({ status }) =>
    Object.hasOwn(
      { ...status.baselineOf, ...status.currentlyIn, ...status.verifiedIn },
      stage,
    ),
  );
  // Recorded freight comes first, because later builds can reuse its tag.
  const found = findReplaced(release, fields, [...recorded, ...known]);
  const id = found && (found.id ?? freightId(release.origin, found.artifacts));
  return !id || recorded.some(it => it.id === id);
}

async function saveBaselines(
  { access, lookUpArtifacts }: Dependencies,
  before: EngineSnapshot,
  first: FirstRelease,
  fieldsByTarget: WrittenField[][],
): Promise<void> {
  const { stage, release, write } = first;
  const { origin } = release;
  const stored = await access.store.getPromotion(write.promotionId);
  if (!stored) {
    return;
  }
  const destination = baselineDestination(stored.plan.stage, uses =>
    access.registry.steps.get(uses),
  );
  const baseline = { replacedAt: write.startedAt, destination };
  const listed = before.freight.filter(it => it.origin === origin);
  const lookups = await Promise.all(
    fieldsByTarget.map(fields => {
      const { id, artifacts } = findReplaced(release, fields, listed) ?? {};
      return !id && artifacts
        ? lookUpArtifacts?.(before, artifacts)
        : undefined;
    }),
  );
  const record = async (snapshot: EngineSnapshot, now: Date) => {
    let next = snapshot;
    for (const [index, fields] of fieldsByTarget.entries()) {
      if (isBaselineDecided(next, first, fields)) {
        continue;
      }
      const known = next.freight.filter(it => it.origin === origin);
      const { id, artifacts } = findReplaced(release, fields, known)!;
      const found = id
        ? { id, snapshot: next }
        : await withUnlistedFreight(access, next, { origin, artifacts }, now);
      next = withBaseline(
        found.snapshot,
        { stage, freight: found.id },
        baseline,
      );
      const results = lookups[index];
      if (results && !id) {
        next = withLookups(next, found.id, results, now.toISOString());
      }
    }
    return { next, result: undefined };
  };
  const { pipelineId } = stored.promotion;
  await changePipeline(access, pipelineId, record, { partial: false });
}
