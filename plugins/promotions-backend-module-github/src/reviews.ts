import { GithubApi } from './GithubApi';
import { readList } from './readList';
import { reviewsSchema } from './responses';

/** A comment does not replace a reviewer's earlier verdict. */
const VERDICTS = ['APPROVED', 'CHANGES_REQUESTED', 'DISMISSED'];

/** Lists the reviewers whose request for changes still stands. Empty if the reviews are unreadable. */
export async function listChangeRequesters(
  api: GithubApi,
  number: number,
): Promise<string[]> {
  const path = `/pulls/${number}/reviews`;
  const latest = new Map<string, string>();
  for (const { user, state } of (await readList(
    api,
    { path },
    reviewsSchema,
  )) ?? []) {
    if (user && VERDICTS.includes(state)) {
      latest.set(user.login, state);
    }
  }
  return [...latest.keys()].filter(
    login => latest.get(login) === 'CHANGES_REQUESTED',
  );
}
