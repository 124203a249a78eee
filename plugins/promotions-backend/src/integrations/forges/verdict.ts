import { formatList } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  CommitStatus,
  CommitStatuses,
  ConditionReport,
} from '@promotions/backstage-plugin-promotions-node';

/** Maximum number of checks named in a message. */
const MAX_NAMED_CHECKS = 5;

const PENDING = { status: 'Unknown', reason: 'Pending', pending: true };

/**
 * Evaluates the statuses of a commit. An empty list never passes, since a
 * commit that was just pushed has no statuses yet.
 */
export function verdictOf(
  { statuses, incomplete }: CommitStatuses,
  { required, ignore = [] }: { required?: string[]; ignore?: string[] },
): ConditionReport {
  const counted = statuses.filter(({ name }) =>
    required ? required.includes(name) : !ignore.includes(name),
  );
  const withState = (state: CommitStatus['state']) =>
    counted.filter(item => item.state === state);
  const missing = (required ?? [])
    .filter(name => !counted.some(item => item.name === name))
    .map(name => ({ name }));
  const passed = withState('passed');
  // A job may be skipped for one trigger, and run for another.
  const skipped = counted.filter(({ name }) =>
    counted.every(item => item.name !== name || item.state === 'skipped'),
  );
  if (withState('failed').length > 0) {
    return {
      status: 'False',
      reason: 'Failed',
      ...describeChecks(withState('failed'), 'failed'),
    };
  }
  if (required && skipped.length > 0) {
    return {
      status: 'False',
      reason: 'Skipped',
      ...describeChecks(skipped, 'ended without passing'),
    };
  }
  if (incomplete && (!required || missing.length > 0)) {
    return { status: 'Unknown', reason: 'Incomplete', message: incomplete };
  }
  if (withState('pending').length > 0) {
    return {
      ...PENDING,
      ...describeChecks(withState('pending'), 'did not finish yet'),
    };
  }
  if (missing.length > 0) {
    return { ...PENDING, ...describeChecks(missing, 'did not start yet') };
  }
  return passed.length > 0
    ? { status: 'True', reason: 'Passed', ...describeChecks(passed, 'passed') }
    : { ...PENDING, message: 'no check has run yet.' };
}

function describeChecks(
  checks: Array<Pick<CommitStatus, 'name' | 'url'>>,
  outcome: string,
): Pick<ConditionReport, 'message' | 'url'> {
  const names = [...new Set(checks.map(({ name }) => name))];
  const more =
    names.length > MAX_NAMED_CHECKS
      ? [`${names.length - MAX_NAMED_CHECKS} more`]
      : [];
  return {
    message: `${formatList([
      ...names.slice(0, MAX_NAMED_CHECKS),
      ...more,
    ])} ${outcome}.`,
    // The link comes from the reporter of the status and is untrusted.
    url: checks.find(({ url }) => /^https?:\/\//.test(url ?? ''))?.url,
  };
}
