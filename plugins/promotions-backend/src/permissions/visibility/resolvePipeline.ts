import { InputError, NotFoundError } from '@backstage/errors';
import { PipelineSummary } from '@promotions/backstage-plugin-promotions-common';
import { didYouMean } from '@promotions/backstage-plugin-promotions-common/internal';
import { Store } from '../../database/Store';
import { Caller, PIPELINE_NOT_FOUND } from '../Caller';

export type PipelineNameStore = Pick<
  Store,
  'getPipeline' | 'listPipelines' | 'listPipelineEntities'
>;

/** `[kind:][namespace/]name[#pipeline]` */
const REFERENCE = /^(?:([^:/#]+):)?(?:([^:/#]+)\/)?([^:/#]+)(?:#([^:/#]+))?$/;

/** Maximum number of pipelines considered for one name. */
const MAX_CANDIDATES = 200;
const MAX_LISTED = 10;

interface Reference {
  kind?: string;
  namespace: string;
  name: string;
  pipeline?: string;
}

/**
 * Resolves a pipeline ID or an entity reference, optionally followed by
 * `#pipeline`. Pipelines that the caller may not read are treated as
 * nonexistent.
 *
 * @throws NotFoundError with near matches, or InputError if ambiguous
 */
export async function resolvePipeline(
  store: PipelineNameStore,
  caller: Caller,
  idOrName: string,
): Promise<PipelineSummary> {
  const byId = await store.getPipeline(idOrName);
  if (byId) {
    return caller.assertReadable(byId);
  }
  const found = await findByName(store, caller, idOrName);
  if (!found) {
    throw new NotFoundError(
      `${PIPELINE_NOT_FOUND}${await suggestions(store, caller, idOrName)}`,
    );
  }
  caller.resolvedPipelineId = found.id;
  return found;
}

/**
 * Resolves a name for a list filter. An unknown name is returned unchanged, so
 * that it matches nothing, like an unknown ID.
 *
 * @throws InputError if ambiguous
 */
export async function pipelineFilter(
  store: PipelineNameStore,
  caller: Caller,
  idOrName: string,
): Promise<string> {
  const found =
    (await store.getPipeline(idOrName)) ??
    (await findByName(store, caller, idOrName));
  return found?.id ?? idOrName;
}

function parseReference(text: string): Reference | undefined {
  const [, kind, namespace = 'default', name, pipeline] =
    REFERENCE.exec(text.toLowerCase()) ?? [];
  return name ? { kind, namespace, name, pipeline } : undefined;
}

async function findByName(
  store: PipelineNameStore,
  caller: Caller,
  text: string,
): Promise<PipelineSummary | undefined> {
  const reference = parseReference(text);
  if (!reference) {
    return undefined;
  }
  const named = (await pipelinesOf(store, caller, reference)).filter(
    ({ name }) => name === (reference.pipeline ?? name),
  );
  const active = named.filter(isActive);
  const matches = active.length > 0 ? active : named;
  if (matches.length > 1) {
    throw new InputError(
      `${text} matches ${matches.length} pipelines. Specify one of: ${choices(
        matches,
      )}.`,
    );
  }
  return matches[0];
}

/** Without a kind, a component takes precedence over other kinds. */
async function pipelinesOf(
  store: PipelineNameStore,
  caller: Caller,
  { kind, namespace, name }: Reference,
): Promise<PipelineSummary[]> {
  const suffix = `:${namespace}/${name}`;
  const exact = await readablePipelines(store, caller, [
    `${kind ?? 'component'}${suffix}`,
  ]);
  if (kind || exact.some(isActive)) {
    return exact;
  }
  const entityRefs = await store.listPipelineEntities();
  const others = await readablePipelines(
    store,
    caller,
    entityRefs.filter(ref => ref.endsWith(suffix)),
  );
  return others.length > 0 ? others : exact;
}

async function readablePipelines(
  store: PipelineNameStore,
  caller: Caller,
  entityRefs: string[],
): Promise<PipelineSummary[]> {
  const { items } = await store.listPipelines({
    entityRefs,
    limit: MAX_CANDIDATES,
  });
  return caller.readable(items);
}

async function suggestions(
  store: PipelineNameStore,
  caller: Caller,
  text: string,
): Promise<string> {
  const reference = parseReference(text);
  if (!reference) {
    return '';
  }
  const similar = (await store.listPipelineEntities()).filter(ref =>
    didYouMean(reference.name, [ref.slice(ref.indexOf('/') + 1)]),
  );
  const near = (await readablePipelines(store, caller, similar)).filter(
    isActive,
  );
  return near.length > 0 ? ` Did you mean ${choices(near)}?` : '';
}

function isActive({ state }: PipelineSummary): boolean {
  return state !== 'Archived';
}

/** Lists each pipeline by the shortest full name that tells it apart. */
function choices(pipelines: PipelineSummary[]): string {
  const names = pipelines.map(({ id, entityRef, name }) => {
    const siblings = pipelines.filter(it => it.entityRef === entityRef);
    if (siblings.length === 1) {
      return entityRef;
    }
    return siblings.filter(it => it.name === name).length === 1
      ? `${entityRef}#${name}`
      : id;
  });
  const omitted = names.length - MAX_LISTED;
  return `${names.sort().slice(0, MAX_LISTED).join(', ')}${
    omitted > 0 ? ` and ${omitted} more` : ''
  }`;
}
