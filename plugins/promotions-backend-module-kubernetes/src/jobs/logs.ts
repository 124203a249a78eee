import { LoggerService } from '@backstage/backend-plugin-api';
import { Cluster, ClusterError, MAX_LOG_BYTES } from '../cluster';
import { CONTAINER } from './manifests';
import { formatCause, evictionOf, Pod, stateOf } from './status';

/** Maximum number of lines per pod and poll. */
const MAX_LINES = 1000;
/** Replaces the timestamp once a log has been read completely. */
const ALL = 'all';

/**
 * Copies new pod log lines to the step log. An unreadable log does not affect
 * the Job's result.
 *
 * @param before - timestamp of the last copied line, by pod
 * @returns the updated timestamps, for the next poll
 */
export async function copyLogs(
  cluster: Cluster,
  pods: Pod[],
  logger: LoggerService,
  before: Record<string, string> = {},
): Promise<Record<string, string>> {
  const logged = { ...before };
  for (const name of Object.keys(logged)) {
    const isGone = !pods.some(({ metadata }) => metadata.name === name);
    if (isGone && logged[name] !== ALL) {
      logger.warn(
        `Pod ${name} was removed. The end of its log may be missing.`,
      );
      logged[name] = ALL;
    }
  }
  for (const pod of pods) {
    const { name } = pod.metadata;
    const { running, terminated } = stateOf(pod);
    if (logged[name] === ALL || !(running || terminated)) {
      continue;
    }
    try {
      logged[name] = await copyLog(cluster, name, logger, logged[name]);
    } catch (error) {
      if (!(error instanceof ClusterError)) {
        throw error;
      }
      if (terminated || logged[name] === undefined) {
        logger.warn(`Cannot read the log of ${name}. ${error.message}`);
      }
      logged[name] ??= '';
    }
    if (terminated) {
      logged[name] = ALL;
      const eviction = evictionOf(pod);
      if (eviction) {
        logger.info(
          `Pod ${name} was evicted${formatCause(
            eviction,
          )}. Its replacement does not count as a retry.`,
        );
      }
    }
  }
  return logged;
}

async function copyLog(
  cluster: Cluster,
  pod: string,
  logger: LoggerService,
  since = '',
): Promise<string> {
  const log = await cluster.logs(pod, {
    container: CONTAINER,
    timestamps: true,
    tailLines: MAX_LINES,
    sinceTime: since || undefined,
  });
  const isTruncated = Buffer.byteLength(log) >= MAX_LOG_BYTES;
  // Drop a truncated line, in which a partial secret would not be masked.
  const completeLines = log.split('\n').slice(0, isTruncated ? -1 : undefined);
  // `sinceTime` has a resolution of one second, so some lines are repeated.
  const lines = completeLines.flatMap(parseLine).filter(({ at }) => at > since);
  if (!since && lines.length > 0) {
    logger.info(`Log of ${pod}:`);
  }
  if (lines.length >= MAX_LINES) {
    logger.warn(
      `Showing only the last ${MAX_LINES} new lines. See the pod for the full log.`,
    );
  }
  lines.forEach(({ text }) => logger.info(text));
  if (isTruncated) {
    logger.warn(
      'Log truncated at 1 MiB per poll. See the pod for the full log.',
    );
  }
  return lines.reduce((last, { at }) => (at > last ? at : last), since);
}

/**
 * Parses a log line. Normalizes the timestamp to UTC nanoseconds, so that
 * timestamps compare as strings.
 */
function parseLine(line: string): Array<{ at: string; text: string }> {
  const [, second, fraction = '', zone, text] =
    /^(\S{19})(?:\.(\d+))?(\S+) (.*)$/s.exec(line) ?? [];
  const utc: string | null = new Date(`${second}${zone}`).toJSON();
  return utc
    ? [{ at: `${utc.slice(0, 19)}.${fraction.padEnd(9, '0')}Z`, text }]
    : [];
}
