import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { ServiceUnavailableError } from '@backstage/errors';
import {
  DocumentError,
  Pipeline,
  Stage,
  StageReadiness,
} from '@promotions/backstage-plugin-promotions-common';
import {
  parseForEntity,
  takesPromotions,
} from '@promotions/backstage-plugin-promotions-common/internal';
import pLimit from 'p-limit';
import { toStoredEntity } from '../../database/pipelines/storedEntity';
import { readRules } from '../../engine/administration/rules';
import {
  readSnapshot,
  readSnapshotIfDeclared,
} from '../../engine/changePipeline';
import {
  assertActive,
  assertTakesPromotions,
  findStage,
} from '../../engine/lookup';
import { Registry } from '../../engine/registry';
import {
  DeclaredPush,
  pushesForTarget,
} from '../../execution/desiredState/declaredPushes';
import { pushesOf } from '../../execution/desiredState/destinations';
import {
  findProblems,
  PreflightDependencies,
} from '../../execution/preflight/findProblems';
import { Previewer } from '../../execution/preview/Previewer';
import { DiscoveryContext } from '../../integrations/discovery/pollSubscription';
import { runInSlices } from '../../lib/timeSlices';
import { stagesOf } from '../../outbound';
import { Environments } from '../../outbound/environments/Environments';
import { findMessages, listAccessItems } from './accessItems';
import { findNextVersion, Subject } from './nextVersion';
import { assessEnvironment } from './environmentItem';
import { describeOtherValues } from './runningVersion';
import { describeSharedFields } from './sharedFields';

const PREFLIGHT_TIMEOUT_MS = 15_000;
/** More than an entity may declare. */
const MAX_PIPELINES = 100;
/**
 * Checks use the previewer's concurrency slots. This limit is below the previewer's, so
 * that checks cannot take all slots and delay an approver's preview.
 */
const MAX_CONCURRENT_CHECKS = 2;
const MAX_QUEUED_CHECKS = 50;
const MAX_STAGES_PER_DOCUMENT = 25;

interface Options extends Pick<PreflightDependencies, 'outbounds'> {
  registry: Registry;
  discovery: DiscoveryContext;
  previewer: Pick<Previewer, 'checkFiles'>;
  environments(): Promise<Environments>;
  maxBytes: number;
}

/** Answers whether a stage is ready for a promotion. It only reads, within the entity's grants. */
export class ReadinessChecker {
  readonly #limit = pLimit(MAX_CONCURRENT_CHECKS);

  constructor(private readonly options: Options) {}

  /** @throws ConflictError if the stage takes no promotions */
  async checkStage(pipelineId: string, name: string): Promise<StageReadiness> {
    const { access } = this.options.discovery;
    const stored = await readSnapshot(access, pipelineId, { partial: true });
    const stage = findStage(stored, name);
    assertTakesPromotions(stage);
    assertActive(stored);
    const { memberships = new Map() } = stored;
    return this.#enqueue(
      { ...stored, memberships, stored, polls: new Map() },
      stage,
    );
  }

  /** Checks the stages of a document to which no promotion has succeeded yet. */
  async checkDocument(owner: Entity, document: string) {
    const stages: StageReadiness[] = [];
    for (const subject of await this.#listSubjects(owner, document)) {
      for (const stage of subject.pipeline.stages.filter(takesPromotions)) {
        if (
          stages.length < MAX_STAGES_PER_DOCUMENT &&
          !(await this.#hasPromoted(subject, stage))
        ) {
          stages.push(await this.#enqueue(subject, stage));
        }
      }
    }
    return { stages };
  }

  /** Lists the gaps in the configuration that would block the stages of a document. */
  async listAccessErrors(
    owner: Entity,
    document: string,
  ): Promise<DocumentError[]> {
    const subjects = await this.#listSubjects(owner, document);
    const found = await Promise.all(subjects.map(it => this.#checkAccess(it)));
    const messages = found
      .flatMap(byStage => Object.values(byStage).flat())
      .map(({ message }) => message);
    // The fix is in the configuration, so the errors have no line in the document.
    const place = { path: '', line: 0, column: 0 };
    return [...new Set(messages)].map(message => ({ ...place, message }));
  }

  async #checkAccess(subject: Subject) {
    const { access } = this.options.discovery;
    const { rules, environments } = await readRules(access);
    return (
      (await access.accessChecker?.check(subject, rules, environments)) ?? {}
    );
  }

  async #listSubjects(owner: Entity, document: string): Promise<Subject[]> {
    const { registry, maxBytes, discovery } = this.options;
    const { store } = discovery.access;
    const entity = toStoredEntity(owner);
    // Without `reach`, so that a missing grant is an item and not an invalid document.
    const { pipelines = [] } = await runInSlices(
      parseForEntity(document, registry, { entity, maxBytes }),
    );
    const entityRef = stringifyEntityRef(owner);
    const { items: known } = await store.listPipelines({
      entityRef,
      limit: MAX_PIPELINES,
    });
    // An entity's only document continues its only pipeline, whatever its name.
    const isOnly = known.length === 1 && pipelines.length === 1;
    return Promise.all(
      pipelines.map(declared => {
        const { id = '' } =
          known.find(it => isOnly || it.name === declared.name) ?? {};
        return this.#toSubject({ pipelineId: id, entityRef, entity }, declared);
      }),
    );
  }

  async #toSubject(
    owner: Pick<Subject, 'pipelineId' | 'entityRef' | 'entity'>,
    declared: Pipeline,
  ): Promise<Subject> {
    const { access } = this.options.discovery;
    const { pipelineId: id, entityRef } = owner;
    const stored = await readSnapshotIfDeclared(access, id, { partial: true });
    const environments = await this.options.environments();
    const assigned = environments.assign(declared, { id, entityRef });
    const freight = stored?.freight ?? [];
    return { ...owner, ...assigned, freight, stored, polls: new Map() };
  }

  async #hasPromoted({ pipelineId }: Subject, { name }: Stage) {
    const { items } = await this.options.discovery.access.store.listPromotions({
      pipelineId,
      stage: name,
      phase: 'Succeeded',
      limit: 1,
    });
    return items.length > 0;
  }

  /** @throws ServiceUnavailableError if too many checks wait */
  #enqueue(subject: Subject, stage: Stage): Promise<StageReadiness> {
    if (this.#limit.pendingCount >= MAX_QUEUED_CHECKS) {
      throw new ServiceUnavailableError(
        'Too many stages are being checked. Try again in a minute.',
      );
    }
    return this.#limit(() => this.#check(subject, stage));
  }

  async #check(subject: Subject, stage: Stage): Promise<StageReadiness> {
    const { registry, outbounds, discovery, previewer } = this.options;
    const listPushes = (it: Stage) =>
      pushesOf(uses => registry.steps.get(uses), subject, it);
    const pushes = listPushes(stage);
    const [checks, next, withoutCredentials] = await Promise.all([
      findProblems(
        { steps: registry.steps, outbounds },
        subject,
        stage,
        AbortSignal.timeout(PREFLIGHT_TIMEOUT_MS),
        () => true,
      ),
      findNextVersion(discovery, subject, stage),
      this.#listWithoutCredentials(subject, stage, pushes),
    ]);
    const problems = (await this.#checkAccess(subject))[stage.name] ?? [];
    const missingGrants = [
      ...findMessages({ checks }, 'grant'),
      ...problems.filter(it => it.cause === 'grant').map(it => it.message),
    ];
    const canTry =
      next.freight.length > 0 &&
      pushes.length > 0 &&
      missingGrants.length === 0;
    const files = canTry
      ? await previewer.checkFiles(stage, {
          pipeline: stagesOf(subject).pipeline,
          entity: subject.entity,
          freight: next.freight,
        })
      : undefined;
    const wrongFields = [
      ...describeSharedFields(stage, subject.pipeline.stages, listPushes),
      ...(files
        ? await describeOtherValues(subject, stage, pushes, files.original)
        : []),
    ];
    return {
      pipeline: subject.pipeline.name,
      stage: stage.name,
      items: [
        ...listAccessItems({
          checks,
          missingGrants,
          files,
          pushes,
          withoutCredentials,
          wrongFields,
        }),
        { check: 'version', ...next.outcome },
        {
          check: 'environment',
          ...assessEnvironment(subject, stage, problems),
        },
      ],
    };
  }

  async #listWithoutCredentials(
    subject: Subject,
    stage: Stage,
    pushes: DeclaredPush[],
  ): Promise<string[]> {
    const outbound = this.options.outbounds.outboundFor(subject.entity, {
      for: { pipeline: stagesOf(subject).pipeline, planned: stage },
    });
    const urls = new Set(pushesForTarget(pushes).map(it => it.repository));
    const found = await Promise.all(
      [...urls].map(url =>
        outbound.repository(url).then(
          ({ credentials }) => (credentials ? [] : [url]),
          // The other checks report a repository that is refused or cannot be reached.
          () => [],
        ),
      ),
    );
    return found.flat();
  }
}
