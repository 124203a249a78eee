import { LoggerService } from '@backstage/backend-plugin-api';
import { Cluster, ClusterError, MOST_LOG_BYTES } from '../cluster';
import { CONTAINER } from './manifests';
import { because, evictionOf, Pod, stateOf } from './status';

/** Of one pod at one look. */
const MOST_LINES = 1000;
/** In place of a time: there is no more to read. */
const ALL = 'all';

/**
 * Writes what is new in the logs of pods into that of the step. A log that
 * cannot be read does not decide how the Job ends.
 *
 * @param before - by pod, the time of the last line that was copied
 * @returns the same, for the next look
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
        logger.warn(`The log of ${name} cannot be read. ${error.message}`);
      }
      logged[name] ??= '';
    }
    if (terminated) {
      logged[name] = ALL;
      const eviction = evictionOf(pod);
      if (eviction) {
        logger.info(
          `Pod ${name} was evicted${because(
            eviction,
          )}. Its replacement uses no retry.`,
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
    tailLines: MOST_LINES,
    sinceTime: since || undefined,
  });
  const isCut = Buffer.byteLength(log) >= MOST_LOG_BYTES;
  // The beginning of a secret in a line that is cut off would not be masked.
  const whole = log.split('\n').slice(0, isCut ? -1 : undefined);
  // `sinceTime` goes by whole seconds, so some lines come again.
  const lines = whole.flatMap(lineOf).filter(({ at }) => at > since);
  if (!since && lines.length > 0) {
    logger.info(`Log of ${pod}:`);
  }
  if (lines.length >= MOST_LINES) {
    logger.warn(
      `Only the last ${MOST_LINES} new lines follow. The pod has all of them.`,
    );
  }
  lines.forEach(({ text }) => logger.info(text));
  if (isCut) {
    logger.warn('Only 1 MiB is copied at a time. The pod has all lines.');
  }
  return lines.reduce((last, { at }) => (at > last ? at : last), since);
}

/** With its time in UTC and nanoseconds, so that times compare as text. */
function lineOf(line: string): Array<{ at: string; text: string }> {
  const [, second, fraction = '', zone, text] =
    /^(\S{19})(?:\.(\d+))?(\S+) (.*)$/s.exec(line) ?? [];
  const utc: string | null = new Date(`${second}${zone}`).toJSON();
  return utc
    ? [{ at: `${utc.slice(0, 19)}.${fraction.padEnd(9, '0')}Z`, text }]
    : [];
}
