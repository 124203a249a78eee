import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { GiteaApi } from './GiteaApi';
import { listOf } from './responses';

const LABEL_COLOR = '#ededed';
const MAX_REVIEWS = 500;

const labelSchema = z.object({ id: z.number(), name: z.string() });

const reviewSchema = z.object({
  user: z.object({ login: z.string() }).nullish(),
  team: z.object({ name: z.string() }).nullish(),
  state: z.string().optional(),
  /** Whether it is the latest verdict of a user whose reviews count for the branch. */
  official: z.boolean().optional(),
  dismissed: z.boolean().optional(),
});

function listReviews(api: GiteaApi, number: number) {
  return api.list({ path: `/pulls/${number}/reviews` }, listOf(reviewSchema), {
    maxItems: MAX_REVIEWS,
  });
}

/** Lists the reviewers whose request for changes still stands. */
export async function listChangeRequesters(
  api: GiteaApi,
  number: number,
): Promise<string[]> {
  return (await listReviews(api, number))
    .filter(
      it => it.state === 'REQUEST_CHANGES' && it.official && !it.dismissed,
    )
    .flatMap(({ user }) => user?.login ?? []);
}

/** Adds labels. Gitea ignores unknown names, so those are created. */
export async function addLabels(
  api: GiteaApi,
  number: number,
  names: string[],
): Promise<void> {
  const add = (labels: Array<string | number>) =>
    api.ask(
      { method: 'POST', path: `/issues/${number}/labels`, body: { labels } },
      { status: 200, schema: listOf(labelSchema) },
    );
  const added = (await add(names)).map(({ name }) => name);
  for (const name of new Set(names.filter(each => !added.includes(each)))) {
    const { id } = await api.ask(
      { method: 'POST', path: '/labels', body: { name, color: LABEL_COLOR } },
      { status: 201, schema: labelSchema },
    );
    await add([id]);
  }
}

/**
 * Requests reviews from users and teams that have no review or request yet. A
 * second request would withdraw an approval.
 */
export async function requestReviews(
  api: GiteaApi,
  number: number,
  reviewers: string[],
): Promise<void> {
  const reviews = await listReviews(api, number);
  const teamPrefix = `${api.owner.toLowerCase()}/`;
  const existing = reviews.map(({ user, team }) =>
    (team ? `${teamPrefix}${team.name}` : user?.login)?.toLowerCase(),
  );
  const missing = reviewers
    .map(name => name.toLowerCase())
    .filter(name => !existing.includes(name));
  const teams = missing.filter(name => name.includes('/'));
  const foreign = teams.find(name => !name.startsWith(teamPrefix));
  if (foreign) {
    throw new TerminalError(
      `Team "${foreign}" cannot review pull requests of ${api.owner}. Use a team of that organization.`,
    );
  }
  if (missing.length > 0) {
    await api.ask(
      {
        method: 'POST',
        path: `/pulls/${number}/requested_reviewers`,
        body: {
          reviewers: missing.filter(name => !teams.includes(name)),
          team_reviewers: teams.map(name => name.slice(teamPrefix.length)),
        },
      },
      { status: 201, schema: z.unknown() },
    );
  }
}
