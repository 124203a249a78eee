import { GithubApi } from './GithubApi';
import { readList } from './readList';
import { permissionSchema, reviewsSchema } from './responses';

/** A comment does not replace a reviewer's earlier verdict. */
const VERDICTS = ['APPROVED', 'CHANGES_REQUESTED', 'DISMISSED'];

/**
 * Lists the reviewers with write access whose request for changes still stands.
 * Empty if the reviews are unreadable.
 */
export async function listChangeRequesters(
  api: GithubApi,
  number: number,
): Promise<string[]> {
  const path = `/pulls/${number}/reviews`;
  const reviews = (await readList(api, { path }, reviewsSchema)) ?? [];
  const latest = new Map(
    reviews.flatMap(({ user, state }) =>
      user && VERDICTS.includes(state) ? [[user.login, { user, state }]] : [],
    ),
  );
  const requesters: string[] = [];
  for (const { user, state } of latest.values()) {
    if (state === 'CHANGES_REQUESTED' && !(await lacksWriteAccess(api, user))) {
      requesters.push(user.login);
    }
  }
  return requesters;
}

/**
 * Whether a reviewer is known to lack write access. False if in doubt, so that a valid
 * request for changes is never ignored. That includes Apps, which GitHub does not list
 * as collaborators, whatever their permissions.
 */
async function lacksWriteAccess(
  api: GithubApi,
  { login, type }: { login: string; type?: string },
): Promise<boolean> {
  if (type === 'Bot') {
    return false;
  }
  const found = await api.askIfAllowed(
    { path: `/collaborators/${encodeURIComponent(login)}/permission` },
    permissionSchema,
  );
  return found?.permission === 'read' || found?.permission === 'none';
}
