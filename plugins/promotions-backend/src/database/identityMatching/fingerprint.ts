import { Entity } from '@backstage/catalog-model';
import {
  Pipeline,
  Stage,
  Subscription,
} from '@promotions/backstage-plugin-promotions-common';
import {
  GIT_STEP,
  knownSteps,
  knownValues,
  placesNamed,
  repositoryKey,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { hash } from 'node:crypto';
import { posix } from 'node:path';
import {
  catalogFileOf,
  fileOf,
  isTemplateRef,
  repositoryOf,
} from './locations';

export type MarkKind =
  | 'entityName'
  | 'pipelineName'
  | 'document'
  | 'catalogFile'
  /** The catalog file together with the document or template. */
  | 'declaration'
  | 'repository'
  | 'subscription'
  | 'writtenAddress'
  | 'writtenFile';

/** A hashed property by which a pipeline can be recognized. */
export type Mark = `${MarkKind}:${string}`;

export interface DeclaredPipeline {
  id: string;
  entityRef: string;
  ref: string;
  entity: Partial<Entity>;
  pipeline: Pipeline;
}

/** Marks per pipeline, including those of its earlier documents. */
export const MAX_MARKS = 500;
const MAX_ADDRESSES_PER_STAGE = 20;

export function kindOf(value: Mark): MarkKind {
  return value.slice(0, value.indexOf(':')) as MarkKind;
}

/** Identifies the catalog file and the document or template; absent without a location. */
export function declarationOf({
  ref,
  entity,
}: Pick<DeclaredPipeline, 'ref' | 'entity'>): Mark | undefined {
  const location = catalogFileOf(entity);
  const source = isTemplateRef(ref) ? ref.split('@')[0] : fileOf(ref);
  return location ? mark('declaration', location, source) : undefined;
}

export function marksOf(declared: DeclaredPipeline): Mark[] {
  const { ref, entity, pipeline } = declared;
  const location = catalogFileOf(entity);
  const url = ref.startsWith('url:') ? fileOf(ref) : undefined;
  const marks = [
    mark('entityName', entity.metadata?.name?.toLowerCase()),
    mark('pipelineName', pipeline.name),
    declarationOf(declared),
    location && mark('catalogFile', location),
    url && mark('document', url),
    ...[location, url].map(
      file => file && mark('repository', repositoryOf(file)),
    ),
    ...pipeline.origins.flatMap(origin =>
      origin.subscriptions.map(subscriptionMark),
    ),
    // Later stages come first, so that they survive the limit.
    ...[...pipeline.stages].reverse().flatMap(s => writtenMarks(s, declared)),
  ];
  return [...new Set(marks.flatMap(each => each || []))].slice(0, MAX_MARKS);
}

function subscriptionMark({ uses, config }: Subscription): Mark {
  const address = config.url ?? config.repository;
  return typeof address === 'string'
    ? mark(
        'subscription',
        uses,
        normalize(address),
        config.paths,
        config.name ?? config.chart,
      )
    : mark('subscription', uses, config);
}

function writtenMarks(stage: Stage, declared: DeclaredPipeline): Mark[] {
  const { id, entityRef, entity, pipeline } = declared;
  const named = placesNamed(
    { ...stage, conditions: [], gates: [], verification: undefined },
    { id, entityRef, name: pipeline.name },
    entity,
  );
  // Prefix a path or address with the entity if it has an unresolved expression that
  // reads the entity. The same text names another location for each entity.
  const scopeOf = (text: string) =>
    text.includes('${{') && /\bentity[.[]/.test(text) ? `${entityRef} ` : '';
  const addresses = [...named.addresses]
    .filter(isAddress)
    .slice(0, MAX_ADDRESSES_PER_STAGE)
    .map(text => scopeOf(text) + normalize(text));
  const paths = [...named.paths].filter(
    text => !isAddress(text) && /[/.]/.test(text.replace(/\$\{\{.*/, '')),
  );
  const files = paths
    .slice(0, MAX_MARKS)
    .map(path => scopeOf(path) + posix.normalize(path));
  // Pair the files only with the repositories that the stage clones, and not
  // with other addresses that it names, such as an image registry.
  const cloned = knownSteps(
    stage,
    knownValues(stage, { id, entityRef, name: pipeline.name }, entity),
  )
    .filter(({ step }) => step.uses === GIT_STEP.clone)
    .map(({ config }) => String(Object(config).url))
    .map(text => scopeOf(text) + normalize(text));
  const listFiles = (address: string) =>
    cloned.length === 0 || cloned.includes(address) ? files : [];
  return [
    ...(named.clusters ?? []).map(place => mark('writtenAddress', place)),
    ...addresses.flatMap(address =>
      paths.length === 0
        ? mark('writtenAddress', address)
        : [
            mark('repository', address),
            ...listFiles(address).map(file =>
              mark('writtenFile', address, file),
            ),
          ],
    ),
  ];
}

function isAddress(text: string): boolean {
  return /^(\w+:\/\/|git@)/.test(text);
}

/** Keeps the query string, which may name the target of a deployment API. */
function normalize(address: string): string {
  return repositoryKey(address) + (address.match(/\?.*/)?.[0] ?? '');
}

function mark(kind: MarkKind, ...values: unknown[]): Mark {
  const digest = hash('sha256', JSON.stringify(values), 'base64url');
  return `${kind}:${digest.slice(0, 22)}`;
}
