import { Stage } from '@promotions/backstage-plugin-promotions-common';
import { AccessProblem } from '@promotions/backstage-plugin-promotions-common/internal';
import { ok, open, Outcome } from './items';
import { Subject } from './nextVersion';

export function assessEnvironment(
  { memberships }: Subject,
  { name }: Stage,
  problems: AccessProblem[],
): Outcome {
  const { environment, reason = '' } = memberships.get(name) ?? {};
  const title = environment?.title ?? environment?.name;
  return (
    open(problems.filter(it => it.cause !== 'grant').map(it => it.message)) ??
    ok(`The stage belongs to ${title ?? 'no environment'}. ${reason}`.trim())
  );
}
