import { withoutBackticks } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  TaggedImage,
  TagLookup,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { Mask } from '../../execution/secrets/Mask';
import { withTimeoutMessage } from '../../lib/timeout';
import { stagesOf } from '../../outbound';
import { masking } from '../sources/masking';
import { DiscoveringPipeline, DiscoveryContext } from './pollSubscription';

/** The creator of a version waits for the registry, and then for the git host. */
export const TIMEOUT_MS = 10_000;

type RegistryContext = Pick<
  DiscoveryContext,
  'source' | 'outboundFor' | 'logger'
>;
export type RegistryTools = ReturnType<typeof masking> & {
  signal: AbortSignal;
};

/** Reads a tag with the grants of the pipeline. See {@link TagLookup}. */
export function lookUpTag(
  context: RegistryContext,
  snapshot: DiscoveringPipeline,
  image: TaggedImage,
) {
  const source = context.source('image') as Partial<TagLookup> | undefined;
  return queryRegistry(context, snapshot, async tools =>
    source?.lookUpTag?.(image, tools),
  );
}

/** Applies the pipeline's grants and a timeout, and masks credentials. */
export function queryRegistry<T>(
  { outboundFor, logger }: RegistryContext,
  snapshot: DiscoveringPipeline,
  query: (tools: RegistryTools) => Promise<T>,
): Promise<T> {
  const mask = new Mask([]);
  const outbound = outboundFor(snapshot.entity, { for: stagesOf(snapshot) });
  return withTimeoutMessage(
    TIMEOUT_MS,
    'The registry did not respond in time.',
    signal => query({ signal, ...masking(mask, outbound, logger) }),
  ).catch(cause => {
    const error = mask.error(cause);
    error.message = withoutBackticks(error.message);
    throw error;
  });
}
