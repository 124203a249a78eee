import { listed } from '@promotions/backstage-plugin-promotions-common/engine';
import {
  CommitStatus,
  CommitStatuses,
  ConditionReport,
} from '@promotions/backstage-plugin-promotions-node';

/** Maximum number of checks named in a message. */
const NAMED = 5;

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
  const those = (state: CommitStatus['state']) =>
    counted.filter(one => one.state === state);
  const missing = (required ?? [])
    .filter(name => !counted.some(one => one.name === name))
    .map(name => ({ name }));
  const passed = those('passed');
  // A job may be skipped for one trigger, and run for another.
  const skipped = counted.filter(({ name }) =>
    counted.every(one => one.name !== name || one.state === 'skipped'),
  );
  if (those('failed').length > 0) {
    return {
      status: 'False',
      reason: 'Failed',
      ...naming(those('failed'), 'failed'),
    };
  }
  if (required && skipped.length > 0) {
    return {
      status: 'False',
      reason: 'Skipped',
      ...naming(skipped, 'ended without passing'),
    };
  }
  if (incomplete && (!required || missing.length > 0)) {
    return { status: 'Unknown', reason: 'Incomplete', message: incomplete };
  }
  if (those('pending').length > 0) {
    return { ...PENDING, ...naming(those('pending'), 'did not finish yet') };
  }
  if (missing.length > 0) {
    return { ...PENDING, ...naming(missing, 'did not start yet') };
  }
  return passed.length > 0
    ? { status: 'True', reason: 'Passed', ...naming(passed, 'passed') }
    : { ...PENDING, message: 'no check has run yet.' };
}

function naming(
  about: Array<Pick<CommitStatus, 'name' | 'url'>>,
  what: string,
): Pick<ConditionReport, 'message' | 'url'> {
  const names = [...new Set(about.map(({ name }) => name))];
  const more = names.length > NAMED ? [`${names.length - NAMED} more`] : [];
  return {
    message: `${listed([...names.slice(0, NAMED), ...more])} ${what}.`,
    // The link comes from the reporter of the status and is untrusted.
    url: about.find(({ url }) => /^https?:\/\//.test(url ?? ''))?.url,
  };
}
