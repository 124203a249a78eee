import { CommitArtifact } from '@promotions/backstage-plugin-promotions-common';
import {
  AttributeRevisions,
  Attribution,
  FoundRevision,
} from '@promotions/backstage-plugin-promotions-node';
import {
  declaredOrigin,
  originKey,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Writer } from '../../database/promotions/writers';
import { Store } from '../../database/Store';
import { QueryContext } from '../sources/querySource';
import { recordedWriters } from './recordedWriters';
import { AttributingPipeline, unrecordedMerges } from './unrecordedMerges';

/** Maximum number of promotions and tasks that one revision is traced through. */
const MAX_CAUSES = 50;

/** A promotion or task in the chain of causes, and the origins that it ran for. */
interface Cause extends Writer {
  origins: string[];
}

/**
 * Traces revisions back to their causes: the promotion that wrote one, the promotion that
 * wrote the commit of its freight, and so on. A revision is skipped if that chain leads back
 * to the polling origin. This prevents promotion loops, and does not affect other chains.
 */
export function createAttribution(
  { store, forges }: { store: Store; forges?: QueryContext },
  snapshot: AttributingPipeline,
  origin: string,
): AttributeRevisions {
  const { pipelineId, pipeline } = snapshot;
  const requested = originKey(pipeline, origin).origin;
  const fedStages = pipeline.stages
    .filter(stage => stage.freight.some(item => item.origin === requested))
    .map(({ name }) => name);

  async function causesOf(writer: string): Promise<Cause[]> {
    const causes: Cause[] = [];
    const ids = new Set([writer]);
    for (const id of ids) {
      const work = await store.readWriter(id);
      if (!work || causes.length === MAX_CAUSES) {
        continue;
      }
      const origins: string[] = [];
      causes.push({ ...work, origins });
      for (const freightId of work.freight) {
        const freight = await store.getFreight(work.pipelineId, freightId);
        origins.push(...(freight ? [declaredOrigin(freight)] : []));
        const commits = (freight?.artifacts ?? []).filter(
          (artifact): artifact is CommitArtifact => artifact.kind === 'commit',
        );
        const recorded = await recordedWriters(
          store,
          pipelineId,
          commits.filter(({ writtenBy }) => !writtenBy),
          { pushes: true },
        );
        [...commits.map(({ writtenBy }) => writtenBy), ...recorded].forEach(
          cause => cause && ids.add(cause),
        );
      }
    }
    return causes;
  }

  async function whySkipped(writer: string, { tag }: FoundRevision) {
    const causes = await causesOf(writer);
    const own = causes.find(
      cause =>
        cause.pipelineId === pipelineId &&
        (cause.origins.includes(origin) ||
          // A stage's own commits must not return to it through any origin.
          (tag === undefined && fedStages.includes(cause.stage))),
    );
    if (!own) {
      return undefined;
    }
    return causes[0].pipelineId === pipelineId
      ? 'written by this pipeline'
      : 'written by another pipeline in response to this one, which would start a loop';
  }

  async function writersOf(revisions: FoundRevision[]): Promise<string[][]> {
    const unnamed = revisions.filter(({ writers }) => !writers?.length);
    const untraceable = unnamed.find(
      ({ tag, changeRequest }) => !tag && !changeRequest,
    );
    // Query the open pull requests before the recorded writers. In the opposite order,
    // a merge that is recorded between the two queries would be missed by both.
    const merges =
      forges &&
      untraceable &&
      (await unrecordedMerges(store, forges, snapshot, untraceable.repository));
    const recorded = await recordedWriters(store, pipelineId, unnamed);
    return revisions.map(found => {
      const writer =
        recorded[unnamed.indexOf(found)] ??
        (found.tag ? undefined : merges?.get(found.commit));
      return writer ? [writer] : (found.writers ?? []);
    });
  }

  return async revisions => {
    const attributions: Attribution[] = [];
    for (const [index, writers] of (await writersOf(revisions)).entries()) {
      const reasons: Array<string | undefined> = [];
      for (const writer of writers) {
        reasons.push(await whySkipped(writer, revisions[index]));
      }
      // A merge can combine several promotions. Skip it only if all of them are skipped.
      const counted = writers.find((_, n) => reasons[n] === undefined);
      attributions.push(
        counted ? { writtenBy: counted } : { skip: reasons[0] },
      );
    }
    return attributions;
  };
}
