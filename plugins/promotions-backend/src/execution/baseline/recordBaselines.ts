import { Freight, Stage } from '@promotions/backstage-plugin-promotions-common';
import {
  destinationHash,
  mainOrigins,
  withBaseline,
} from '@promotions/backstage-plugin-promotions-common/engine';
import {
  RECENT_PROMOTIONS,
  WritingStep,
  WrittenField,
} from '../../database/promotions/versionFields';
import {
  changePipeline,
  EngineSnapshot,
  PipelineAccess,
} from '../../engine/changePipeline';
import { withEarlierFreight } from '../../engine/commands/freight/createFreight';
import { Write, writesTo } from '../desiredState/writes';
import { findReplaced } from './findReplaced';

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
  access: PipelineAccess,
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
    if (!first || isSettled(snapshot, first)) {
      continue;
    }
    const byTarget = new Map<string | undefined, WrittenField[]>();
    for (const { write, step } of landed) {
      if (write.promotionId === first.write.promotionId && !write.unchanged) {
        const all = await fieldsOf(write, step);
        const own = all.filter(it => it.origin === origin);
        byTarget.set(step.target, own.concat(byTarget.get(step.target) ?? []));
      }
    }
    const changed = [...byTarget.values()].filter(fields =>
      findReplaced(first.release, fields, known),
    );
    if (changed.length > 0) {
      await saveBaselines(access, first, changed);
    }
  }
}

/** An earlier verification shows that the real first promotion is archived. */
function isSettled(
  { freight }: EngineSnapshot,
  { stage, release, write }: FirstRelease,
): boolean {
  return freight.some(
    ({ origin, status }) =>
      origin === release.origin &&
      (Object.hasOwn(status.baselineOf ?? {}, stage) ||
        status.verifiedIn[stage]?.verifiedAt < write.startedAt),
  );
}

async function saveBaselines(
  access: PipelineAccess,
  first: FirstRelease,
  fieldsByTarget: WrittenField[][],
): Promise<void> {
  const { stage, release, write } = first;
  const { origin } = release;
  const stored = await access.store.getPromotion(write.promotionId);
  if (!stored) {
    return;
  }
  const destination = destinationHash(stored.plan.stage);
  const baseline = { replacedAt: write.startedAt, destination };
  const record = async (snapshot: EngineSnapshot, now: Date) => {
    let next = snapshot;
    for (const fields of isSettled(snapshot, first) ? [] : fieldsByTarget) {
      const known = next.freight.filter(it => it.origin === origin);
      const { id, artifacts } = findReplaced(release, fields, known)!;
      const found = id
        ? { id, snapshot: next }
        : await withEarlierFreight(access, next, { origin, artifacts }, now);
      next = withBaseline(
        found.snapshot,
        { stage, freight: found.id },
        baseline,
      );
    }
    return { next, result: undefined };
  };
  const { pipelineId } = stored.promotion;
  await changePipeline(access, pipelineId, record, { partial: false });
}
