import {
  MergeAnswer,
  PullRequest,
} from '@promotions/backstage-plugin-promotions-node';
import { pullRequestAnswers as answers } from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { CloudApi } from './CloudApi';
import { readStatuses } from './statuses';

const checkSchema = z
  .object({
    type: z.string(),
    status: z.string(),
    blocking: z.boolean(),
    reason: z.string().nullish(),
    check: z
      .object({ kind: z.string().nullish(), name: z.string().nullish() })
      .nullish(),
  })
  .transform(({ check, ...rest }) => ({
    ...rest,
    name: check?.name ?? (check?.kind ?? rest.type).replaceAll('_', ' '),
    kind: check?.kind ?? '',
  }));

type Check = z.infer<typeof checkSchema>;

/** Returns undefined if the builds and merge checks allow the merge. */
export async function checkMergeability(
  api: CloudApi,
  pull: PullRequest,
  bypass: boolean,
): Promise<MergeAnswer | undefined> {
  const { values } = await api.ask(
    { path: `/pullrequests/${pull.number}/mergeability/checks` },
    { status: 200, schema: z.object({ values: z.array(checkSchema) }) },
  );
  const unmet = values.filter(check => isUnmet(check, bypass));
  if (unmet.some(({ reason }) => reason === 'conflicts')) {
    return answers.conflict(pull);
  }
  const { statuses } = await readStatuses(api, pull.head);
  const requiresAll = unmet.some(({ kind }) => kind.endsWith('failed_builds'));
  const isBehind = unmet.some(({ kind }) => kind === 'maximum_commits_behind');
  const names = unmet.map(({ name }) => api.shown(name));
  return (
    answers.checkBuilds(pull, statuses, () => requiresAll) ??
    (isBehind ? answers.behind(pull) : undefined) ??
    answers.checkRules(pull, names, { unattended: unmet.every(isAutomatic) })
  );
}

function isUnmet({ type, status, blocking, kind }: Check, bypass: boolean) {
  if (type === 'standard_merge_check' && !blocking) {
    // Without the Premium plan, Bitbucket only warns about a failed check.
    return (
      ['FAILED', 'PENDING'].includes(status) &&
      !(bypass && kind.endsWith('approvals'))
    );
  }
  // Only the merge itself starts this kind of check.
  return blocking && type !== 'custom_on_merge_check';
}

function isAutomatic({ kind, status }: Check): boolean {
  return kind.endsWith('builds') || status === 'PENDING';
}
