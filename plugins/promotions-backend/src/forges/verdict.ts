import { listed } from '@promotions/backstage-plugin-promotions-common/engine';
import {
  CommitStatus,
  CommitStatuses,
  ConditionReport,
} from '@promotions/backstage-plugin-promotions-node';

/** So many are named in a message. */
const NAMED = 5;

/**
 * Whether the statuses of a commit let it pass. Nothing passes for want of
 * news: a commit that was just pushed has no statuses either.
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
    return told('False', 'Failed', those('failed'), 'failed');
  }
  if (required && skipped.length > 0) {
    return told('False', 'Skipped', skipped, 'ended without passing');
  }
  if (incomplete && (!required || missing.length > 0)) {
    return { status: 'Unknown', reason: 'Incomplete', message: incomplete };
  }
  if (those('pending').length > 0) {
    return told('Unknown', 'Pending', those('pending'), 'did not finish yet');
  }
  if (missing.length > 0) {
    return told('Unknown', 'Pending', missing, 'did not start yet');
  }
  return passed.length > 0
    ? told('True', 'Passed', passed, 'passed')
    : {
        status: 'Unknown',
        reason: 'Pending',
        message: 'no check has run yet.',
      };
}

function told(
  status: string,
  reason: string,
  about: Array<Pick<CommitStatus, 'name' | 'url'>>,
  what: string,
): ConditionReport {
  const names = [...new Set(about.map(({ name }) => name))];
  const more = names.length > NAMED ? [`${names.length - NAMED} more`] : [];
  return {
    status,
    reason,
    message: `${listed([...names.slice(0, NAMED), ...more])} ${what}.`,
    // Whoever reports a status chooses its link.
    url: about.find(({ url }) => /^https?:\/\//.test(url ?? ''))?.url,
  };
}
