import {
  ConditionWatch,
  DocumentReach,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { toConditionWatch } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ConditionSource,
  HealthCheck,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { formatIssues } from '../../lib/plainJson';

/** The context for validating health checks. */
export interface WatchContext {
  sources: ReadonlyMap<string, ConditionSource>;
  /** The addresses that are granted to the entity's pipelines. */
  reach: DocumentReach;
  stage: Stage;
}

/**
 * Converts a step's health checks to watches, with defaults applied.
 *
 * @throws TerminalError for an unknown source or target, an invalid
 * configuration, or an address that is not granted
 */
export function watchesOf(
  checks: HealthCheck[],
  context: WatchContext,
): ConditionWatch[] {
  return checks.map(check => {
    const problem = problemOf(check, context);
    if (problem) {
      throw new TerminalError(`Invalid health check ${check.type}: ${problem}`);
    }
    const { with: config = {}, ...watch } = check;
    return toConditionWatch({ ...watch, config });
  });
}

function problemOf(
  { uses, with: config = {}, target }: HealthCheck,
  { sources, reach, stage }: WatchContext,
): string | undefined {
  const source = sources.get(uses);
  if (!source) {
    return `Unknown condition source ${uses}. Install the module that provides it.`;
  }
  if (target !== undefined && !stage.targets.some(t => t.name === target)) {
    return `Stage ${stage.name} has no target ${target}.`;
  }
  const parsed = source.schema.safeParse(config);
  if (!parsed.success) {
    return `Invalid configuration for condition source ${uses}: ${formatIssues(
      parsed.error,
    )}`;
  }
  const {
    repositories = [],
    urls = [],
    clusters = [],
  } = source.needs?.(parsed.data) ?? {};
  return [
    ...repositories.map(url => reach.repository(url)),
    ...urls.map(url => reach.url(url)),
    ...clusters.map(cluster => reach.cluster?.(cluster)),
  ].find(refusal => refusal !== undefined);
}
