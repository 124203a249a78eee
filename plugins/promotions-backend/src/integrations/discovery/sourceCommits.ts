import { LoggerService } from '@backstage/backend-plugin-api';
import {
  Artifact,
  CommitArtifact,
} from '@promotions/backstage-plugin-promotions-common';
import { withoutBackticks } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  CommitHistory,
  DiscoveredArtifact,
  Outbound,
} from '@promotions/backstage-plugin-promotions-node';
import { abortable } from '@promotions/backstage-plugin-promotions-node/internal';
import { Mask } from '../../execution/secrets/Mask';
import { masking } from '../sources/masking';

type Source = NonNullable<DiscoveredArtifact['builtFrom']>;
type Details = Pick<CommitArtifact, 'subject' | 'author' | 'createdAt'>;

/**
 * Adds the commits that artifacts were built from. Unreadable commits are added
 * too, because the freight ID must not depend on the availability of the Git
 * host.
 *
 * @returns `unread`: messages for the timeline
 */
export async function withSourceCommits(
  found: DiscoveredArtifact[][],
  context: {
    histories?: readonly CommitHistory[];
    outbound: Outbound;
    logger: LoggerService;
    timeoutMs: number;
  },
): Promise<{ sets: Artifact[][]; unread: string[] }> {
  const { histories = [], timeoutMs } = context;
  const mask = new Mask([]);
  const tools = masking(mask, context.outbound, context.logger);
  const unread: string[] = [];
  const cache = new Map<string, Details>();
  let signal: AbortSignal | undefined;

  async function read(source: Source): Promise<Details> {
    signal ??= AbortSignal.timeout(timeoutMs);
    let reason = 'Install the git module.';
    for (const history of histories) {
      try {
        signal.throwIfAborted();
        const commit = await abortable(
          Promise.resolve(history.describe?.({ ...source, ...tools, signal })),
          signal,
        );
        if (commit) {
          return {
            subject: commit.subject,
            author: commit.author,
            createdAt: commit.at,
          };
        }
        reason = 'Commit not found in the repository.';
      } catch (error) {
        reason = withoutBackticks(mask.error(error).message);
      }
    }
    unread.push(
      `Failed to read commit ${source.commit.slice(
        0,
        8,
      )}, so it is excluded from the lead time. ${reason}`,
    );
    return {};
  }

  for (const { builtFrom } of found.flat()) {
    const key = JSON.stringify(builtFrom);
    if (builtFrom && !cache.has(key)) {
      cache.set(key, await read(builtFrom));
    }
  }
  const sets = found.map(artifacts =>
    withBuiltFrom(artifacts, source => cache.get(JSON.stringify(source))),
  );
  return { sets, unread };
}

/** Replaces each `builtFrom` with a commit artifact at the end of the set. */
export function withBuiltFrom(
  artifacts: DiscoveredArtifact[],
  detailsOf?: (source: Source) => Details | undefined,
): Artifact[] {
  const set: Artifact[] = artifacts.map(({ builtFrom: _, ...rest }) => rest);
  for (const artifact of artifacts) {
    const { builtFrom } = artifact;
    if (builtFrom) {
      set.push({
        kind: 'commit',
        name: uniqueName(artifact, set),
        ...builtFrom,
        ...detailsOf?.(builtFrom),
      });
    }
  }
  return set;
}

function uniqueName(
  { name, kind }: Pick<Artifact, 'name' | 'kind'>,
  set: Artifact[],
): string {
  return set.some(other => other.kind === 'commit' && other.name === name)
    ? uniqueName({ name: `${name}-${kind}`, kind }, set)
    : name;
}
