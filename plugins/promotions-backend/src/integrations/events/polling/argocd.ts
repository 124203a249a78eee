/* eslint-disable no-restricted-syntax -- Argo CD reports some facts only in the text of a message. */
import {
  ArgoCdFacts,
  argoCdFacts,
  argoCdState,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { PollConfig } from '../Sender';
import { list } from './list';

const APPLICATIONS = '/api/v1/applications';

/** Number of Applications that one poll reads in full. */
const MAX_DETAILS = 50;

/**
 * The list offers a fixed set of fields. It returns the result of the last sync
 * as `status.operationState.operation.sync`, and omits the request.
 */
const FIELDS = [
  'metadata.name',
  'metadata.namespace',
  'metadata.annotations',
  'metadata.deletionTimestamp',
  'operation.sync',
  'status.sync.status',
  'status.health',
  'status.summary',
  'status.sourceHydrator',
  'status.operationState.phase',
  'status.operationState.finishedAt',
  'status.operationState.operation.sync',
]
  .map(field => `items.${field}`)
  .join(',');

const syncResult = z.looseObject({
  resources: z
    .array(z.looseObject({ message: z.string().nullish() }))
    .nullish(),
});

const applicationSchema = z.looseObject({
  metadata: z.object({
    name: z.string(),
    namespace: z.string().default('argocd'),
    annotations: z.record(z.string(), z.string()).nullish(),
    deletionTimestamp: z.string().nullish(),
  }),
  status: z
    .looseObject({
      operationState: z
        .looseObject({
          operation: z.looseObject({ sync: syncResult.nullish() }).nullish(),
        })
        .nullish(),
    })
    .nullish(),
});

interface Polled {
  metadata: z.output<typeof applicationSchema>['metadata'];
  facts: ArgoCdFacts;
  needsDetails: boolean;
}

/** Returns the state of all Applications as notification bodies. */
export async function pollArgoCd(
  pollConfig: PollConfig,
  at: string,
  signal: AbortSignal,
): Promise<unknown[]> {
  const read = async (query: Record<string, string | undefined>) => {
    const { items } = await list(pollConfig, APPLICATIONS, query, signal);
    return items.flatMap(item => parseApplication(item) ?? []);
  };
  const all: Polled[] = [];
  const namespaces =
    pollConfig.namespaces.length > 0 ? pollConfig.namespaces : [undefined];
  for (const appNamespace of namespaces) {
    all.push(
      ...(await read({
        fields: FIELDS,
        selector: pollConfig.selector,
        appNamespace,
      })),
    );
  }
  const finishedAt = ({ facts }: Polled) => facts.finishedAt ?? '';
  const newest = all
    .filter(({ needsDetails }) => needsDetails)
    .sort((a, b) => finishedAt(b).localeCompare(finishedAt(a)))
    .slice(0, MAX_DETAILS);
  for (const summary of newest) {
    const { name, namespace } = summary.metadata;
    const found = await read({ name, appNamespace: namespace });
    const whole = found.find(({ metadata }) => metadata.name === name);
    summary.facts = whole?.facts ?? summary.facts;
  }
  return all.map(({ metadata: { name, namespace, annotations }, facts }) => ({
    ...facts,
    application: name,
    namespace,
    at,
    url: `${pollConfig.url.replace(
      /\/+$/,
      '',
    )}/applications/${namespace}/${name}`,
    metadata: annotations,
  }));
}

/** Undefined if the Application is malformed or being deleted. */
function parseApplication(item: unknown): Polled | undefined {
  try {
    const application = applicationSchema.parse(item);
    const { metadata, status } = application;
    if (metadata.deletionTimestamp) {
      return undefined;
    }
    return 'spec' in application
      ? { metadata, facts: argoCdFacts(application), needsDetails: false }
      : { metadata, ...fromSummary(application.operation, status) };
  } catch {
    return undefined;
  }
}

function fromSummary(
  operation: unknown,
  status: z.output<typeof applicationSchema>['status'],
) {
  const { operation: listed, ...state } = status?.operationState ?? {};
  const result = listed?.sync;
  const facts: ArgoCdFacts = {
    ...argoCdFacts({
      operation,
      status: { ...status, operationState: { ...state, syncResult: result } },
    }),
    // In the list, only the resource messages reveal a dry run.
    dryRun:
      result?.resources?.some(({ message }) => message?.includes('dry run)')) ||
      undefined,
  };
  const { deployment } = argoCdState(facts);
  const isSettled = deployment?.phase === 'Succeeded' && !deployment.isUnmapped;
  return { facts, needsDetails: Boolean(facts.finishedAt) && !isSettled };
}
