import { GithubApi } from './GithubApi';
import { readList } from './readList';
import { alertsSchema, changedFilesSchema } from './responses';

/** The severities that pass each threshold. Any other severity reaches it. */
const TOLERATED = new Map([
  ['errors', ['none', 'note', 'warning']],
  ['errors_and_warnings', ['none', 'note']],
  ['critical', ['low', 'medium', 'high']],
  ['high_or_higher', ['low', 'medium']],
  ['medium_or_higher', ['low']],
]);

interface Thresholds {
  tool: string;
  alerts_threshold: string;
  security_alerts_threshold: string;
}

function reaches(threshold: string, severity?: string | null): boolean {
  return (
    threshold !== 'none' && !TOLERATED.get(threshold)?.includes(severity ?? '')
  );
}

/**
 * Whether an open alert in a changed file reaches a threshold, or undefined if
 * that cannot be read. GitHub counts fewer: those whose lines are all in the diff.
 */
export async function hasBlockingAlert(
  api: GithubApi,
  number: number,
  {
    tool,
    alerts_threshold: general,
    security_alerts_threshold: security,
  }: Thresholds,
): Promise<boolean | undefined> {
  if (general === 'none' && security === 'none') {
    return false;
  }
  const paths: Array<string | undefined> = [];
  // A tool analyzes either the test merge or the head.
  for (const ref of [`refs/pull/${number}/merge`, `refs/pull/${number}/head`]) {
    const query = { ref, tool_name: tool, state: 'open' };
    const alerts = await readList(
      api,
      { path: '/code-scanning/alerts', query },
      alertsSchema,
    );
    if (!alerts) {
      return undefined;
    }
    for (const { rule, most_recent_instance: instance } of alerts) {
      const level = rule.security_severity_level;
      if (level ? reaches(security, level) : reaches(general, rule.severity)) {
        paths.push(instance.location?.path);
      }
    }
  }
  if (paths.length === 0) {
    return false;
  }
  const files = await readList(
    api,
    { path: `/pulls/${number}/files` },
    changedFilesSchema,
  );
  return files?.some(({ filename }) =>
    paths.some(path => !path || path === filename),
  );
}
