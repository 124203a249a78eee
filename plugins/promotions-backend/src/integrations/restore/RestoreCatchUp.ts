import { ConflictError, NotFoundError } from '@backstage/errors';
import {
  CatchUpPage,
  CatchUpPlan,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  GIT_STEP,
  takesPromotions,
  repositoryKey,
  WritePlace,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { isDeepStrictEqual } from 'node:util';
import { digestOf } from '../../database/changeLog/entries';
import { changePipeline, queryPipeline } from '../../engine/changePipeline';
import { isLost } from '../../execution/desiredState/claims';
import { DesiredStateObserver } from '../../execution/desiredState/DesiredStateObserver';
import { destinationsOf } from '../../execution/desiredState/destinations';
import { messageOf } from '../../lib/messageOf';
import { findLostReleases, StageGap } from './findLostReleases';
import { planAdoptions } from './planAdoptions';
import { BranchHistory, readBranch } from './readBranch';
import { PipelineAccess } from '../../engine/PipelineAccess';
import { EngineSnapshot } from '../../engine/administration/rules';

/** Number of pipelines per page. Each takes several reads of git. */
const PAGE_SIZE = 10;

/** What git and the targets say about a pipeline. */
interface Survey {
  snapshot: EngineSnapshot;
  /** By stage. */
  gaps: Map<string, StageGap>;
  /** The branches that its stages change through pull requests. */
  reviewed: WritePlace[];
}

/** Brings a restored database up to date with git and the targets. It writes to neither. */
export class RestoreCatchUp {
  constructor(
    private readonly access: PipelineAccess,
    private readonly observer: DesiredStateObserver,
  ) {}

  async plan(cursor: string | undefined): Promise<CatchUpPage> {
    const { access } = this;
    const query = { limit: PAGE_SIZE, cursor };
    const { items, nextCursor } = await access.store.listPipelines(query);
    const page: CatchUpPage = { items: [], pullRequests: [], nextCursor };
    const listed = new Set<string>();
    for (const { id } of items) {
      const survey = await this.#survey(id);
      if (!survey) {
        continue;
      }
      page.pullRequests.push(...(await this.#findUnowned(survey, listed)));
      const by = { actor: '', now: access.now() };
      const { result } = await this.#decide(survey.snapshot, survey, by);
      if (result.adoptions.length + result.unsettled.length > 0) {
        page.items.push(result);
      }
    }
    return page;
  }

  /** @throws ConflictError if the plan has changed, or NotFoundError */
  async apply(
    { pipelineId, digest }: Pick<CatchUpPlan, 'pipelineId' | 'digest'>,
    actor: string,
  ): Promise<CatchUpPlan> {
    const survey = await this.#survey(pipelineId);
    if (!survey) {
      throw new NotFoundError('Pipeline not found.');
    }
    const plan = await changePipeline(
      this.access,
      pipelineId,
      async (snapshot, now) => {
        const change = await this.#decide(snapshot, survey, { actor, now });
        const { adoptions, digest: actual } = change.result;
        const isSame =
          actual === digest &&
          isDeepStrictEqual(snapshot.current, survey.snapshot.current);
        // A changed plan is no conflict if nothing is left to adopt, as when a request is repeated.
        if (!isSame && adoptions.length > 0) {
          throw new ConflictError(
            'The pipeline has changed since its plan was made. Catch up again.',
          );
        }
        return change;
      },
      { partial: false },
    );
    await this.observer.observe(pipelineId);
    return plan;
  }

  async #decide(
    snapshot: EngineSnapshot,
    survey: Survey,
    by: { actor: string; now: Date },
  ) {
    const gaps = new Map(survey.gaps);
    for (const { stage, phase } of snapshot.promotions) {
      if (phase === 'Running' && gaps.get(stage)?.releases.size) {
        const message =
          'A promotion is running. Catch up again once it has ended.';
        gaps.set(stage, { releases: new Map(), unsettled: [message] });
      }
    }
    const { next, changes } = await planAdoptions(
      { access: this.access, ...by },
      snapshot,
      gaps,
    );
    const { id: pipelineId, name, entityRef } = snapshot.summary;
    const digest = digestOf(JSON.stringify(changes.adoptions));
    const result = { pipelineId, name, entityRef, ...changes, digest };
    return { next, result };
  }

  async #survey(pipelineId: string): Promise<Survey | undefined> {
    const { access, observer } = this;
    const snapshot = await queryPipeline(access, pipelineId, it => it, {
      partial: false,
      withPublished: true,
    });
    if (!snapshot || snapshot.summary.state === 'Archived') {
      return undefined;
    }
    const survey: Survey = { snapshot, gaps: new Map(), reviewed: [] };
    const records = await observer.reader.records(pipelineId, { snapshot });
    const runnerOf = (uses: string) => access.registry.steps.get(uses);
    const readBranches = async (stage: Stage) => {
      const branches: BranchHistory[] = [];
      const steps = records?.steps.get(stage);
      for (const destination of steps
        ? destinationsOf(runnerOf, snapshot, stage, steps)
        : []) {
        const source = { ...records!, stage, destination, fresh: true };
        const branch = await observer.reader.read(
          source,
          async (reader, head) =>
            reader.fields.length > 0
              ? readBranch(access.store, reader, head)
              : undefined,
        );
        branches.push(...(branch ? [branch] : []));
      }
      return branches;
    };
    for (const stage of snapshot.pipeline.stages.filter(takesPromotions)) {
      try {
        const branches = await readBranches(stage);
        survey.gaps.set(
          stage.name,
          findLostReleases(snapshot, stage, branches),
        );
        if (
          stage.promotion.steps.some(it => it.uses === GIT_STEP.openRequest)
        ) {
          survey.reviewed.push(...branches.map(({ place }) => place));
        }
      } catch (error) {
        const message = `Its history cannot be read. ${messageOf(
          error,
        )} Fix that, and catch up again.`;
        survey.gaps.set(stage.name, {
          releases: new Map(),
          unsettled: [message],
        });
      }
    }
    return survey;
  }

  /** @param listed - the branches that were already queried for this page */
  async #findUnowned(
    { snapshot, gaps, reviewed }: Survey,
    listed: Set<string>,
  ) {
    const { reader } = this.observer;
    const unowned: CatchUpPage['pullRequests'] = [];
    for (const place of reviewed) {
      const { stage, repository, branch } = place;
      const key = `${repositoryKey(repository)} ${branch}`;
      if (listed.has(key)) {
        continue;
      }
      listed.add(key);
      const open = await reader
        .query(snapshot, place, query =>
          reader.files!.openRequests({ ...query, branch }),
        )
        .catch(error => {
          const message = `The open pull requests cannot be listed. ${messageOf(
            error,
          )}`;
          gaps.get(stage)!.unsettled.push(message);
          return [];
        });
      for (const { url, title, writer } of open) {
        if (await isLost(this.access.store, writer)) {
          unowned.push({ url, title });
        }
      }
    }
    return unowned;
  }
}
