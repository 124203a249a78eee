import { abortedBy } from '../execution/steps';
import { Approval } from '../model';
import { describeRejections } from '../rules/gates/approval/message';
import { stopReason } from '../rules/objections/messages';
import { withUserNames } from './sentences';

const ADA = 'user:default/ada';
const at = '2026-01-05T10:00:00.000Z';

const named = (message: string) => withUserNames(message, ref => `<${ref}>`);

it.each([
  ['an abort', abortedBy(ADA)],
  ['a stop', stopReason({ kind: 'rejected', by: ADA, at, reason: 'It leaks' })],
  [
    "an approver's rejection",
    describeRejections([{ by: ADA, comment: 'No' } as Approval]),
  ],
])('finds the user in the message of %s', (_, message) => {
  expect(named(message)).toContain(` by <${ADA}>`);
});

it('finds each user of a list, with dots and namespaces', () => {
  expect(named('Approved by a.b, eu/cy and dan. Done.')).toBe(
    'Approved by <user:default/a.b>, <user:eu/cy> and <user:default/dan>. Done.',
  );
});

it.each([
  'Rejected by Kyverno: no limits.',
  'Rejected by the admission webhook.',
  'Aborted by service:ci.',
  'Superseded by latest.',
])('keeps "%s"', message => {
  expect(named(message)).toBe(message);
});
