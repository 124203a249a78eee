import {
  ArtifactChanges,
  ChangedCommit,
  repositoryName,
} from '@promotions/backstage-plugin-promotions-common';
import {
  escapeForgeText,
  isRollbackPromotion,
  memberDecisions,
  describeWithoutStage,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  PullRequest,
  StepContext,
  Withdrawal,
} from '@promotions/backstage-plugin-promotions-node';
import { describePromoted } from './defaults';

const MAX_LISTED_COMMITS = 50;
const MAX_COMMIT_TEXT_LENGTH = 120;

const asText = (value: string) => escapeForgeText(value, 'markdown');

/** Describes the effect of the pull request in Markdown: `promotes 1.2.0 to prod`. */
export function describeEffect(context: StepContext<unknown>): string {
  const verb = isRollbackPromotion(context.promotion)
    ? 'rolls back'
    : 'promotes';
  return `${verb} ${asText(describePromoted(context))}`;
}

/** The comment on a pull request that is closed because it was withdrawn. */
export function withdrawalComment({ message, url }: Withdrawal): string {
  return url ? `${asText(message)} See ${url}.` : asText(message);
}

export function defaultBody(context: StepContext<unknown>): string {
  const { pipeline, promotion, uiBaseUrl } = context;
  const effect = describeEffect(context).replace(/^./, it => it.toUpperCase());
  return [
    `${effect} of ${asText(pipeline.entityRef)}.`,
    ...(promotion
      ? [
          `Requested by ${asText(
            promotion.requestedBy,
          )}, see ${uiBaseUrl}/promotions/runs/${encodeURIComponent(
            promotion.id,
          )}.`,
        ]
      : []),
  ].join('\n\n');
}

/**
 * The paragraphs that warn of the objections to the promoted versions. They name no
 * stage, because readers of the repository may not be allowed to view it.
 */
export function warningNotices({ promotion }: StepContext<unknown>): string[] {
  const messages = (
    promotion?.decision ? memberDecisions(promotion.decision) : []
  )
    .flatMap(({ warnings = [], notes = [] }) => [
      ...warnings.map(describeWithoutStage),
      ...notes
        .filter(({ kind }) => kind === 'missingArtifact')
        .map(it => it.message),
    ])
    .map(message => `\n\n**Warning:** ${asText(message)}`);
  return [...new Set(messages)];
}

/** The paragraph that links to an earlier pull request with a user's work. */
export function keptBranchNotice({
  number,
  url,
  sourceBranch,
}: PullRequest): string {
  // A backtick would end the code span.
  const name = sourceBranch.replaceAll('`', "'");
  return `\n\nBranch \`${name}\` of ${link(
    `#${number}`,
    url,
  )} was kept, because it has commits that Promotions did not create. This pull request does not include them.`;
}

/** Cuts a text to a number of UTF-16 code units, without splitting a character. */
export function shorten(text: string, maxLength: number): string {
  return text.length > maxLength
    ? `${text.slice(0, maxLength - 1).replace(/[\ud800-\udbff]$/, '')}…`
    : text;
}

/**
 * Lists the commits that a promotion adds or reverts, by repository. Omits what
 * does not fit into `maxLength`.
 */
export function commitList(
  repositories: ArtifactChanges[],
  maxLength: number,
): string {
  let text = '';
  for (const changes of repositories.filter(each => each.commits.length > 0)) {
    for (let count = MAX_LISTED_COMMITS; count >= 0; count--) {
      const longer = text + section(changes, count);
      if (longer.length <= maxLength) {
        text = longer;
        break;
      }
    }
  }
  return text;
}

function section(changes: ArtifactChanges, count: number): string {
  const { repository, direction, commits, more, compareUrl, message } = changes;
  const listed = commits.slice(0, count);
  const omitted = commits.length - listed.length + more;
  const title = direction === 'back' ? 'Reverted commits' : 'Commits';
  return [
    `\n\n**${title} of ${asText(repositoryName(repository))}**\n`,
    ...listed.map(commitLine),
    ...(omitted > 0 ? [`- ${link(`${omitted} more`, compareUrl)}`] : []),
    ...(message ? ['', asText(message)] : []),
  ].join('\n');
}

function commitLine({ commit, url, subject, author }: ChangedCommit): string {
  const hash = link(`\`${commit.slice(0, 7)}\``, url);
  return `- ${hash} ${asShortText(subject)} (${asShortText(author)})`;
}

function asShortText(value: string): string {
  const start = [...value].slice(0, MAX_COMMIT_TEXT_LENGTH).join('');
  return asText(start === value ? value : `${start}…`);
}

/** The URL derives from the name of a repository, which must not end the link. */
function link(label: string, url: string | undefined): string {
  return url && /^https?:\/\/[\w.:/%~+-]+$/.test(url)
    ? `[${label}](${url})`
    : label;
}
