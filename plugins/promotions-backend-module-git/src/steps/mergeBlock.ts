import { escapeForgeText } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  isTerminal,
  PullRequest,
  StepContext,
} from '@promotions/backstage-plugin-promotions-node';
import { PushContext } from '@promotions/backstage-plugin-promotions-node/internal';
import { Forge } from '../forges/Forges';
import { conditionOf, outputOf } from './pullRequest';

/** The room that a description must leave for the notice and its marker. */
export const NOTICE_LENGTH = 400;

const NOTICE = '> **Do not merge.** ';
const NOTICE_LINE = /^> \*\*Do not merge\.\*\* .*\s*/m;
/**
 * The hidden marker of a blocked pull request. Its value is `draft` if Promotions also
 * converted the pull request to a draft, and must therefore undo that.
 */
const MARKER_LINE = /^<!-- Promotion-Blocked: (draft|notice) -->\s*/m;

type Context = StepContext<unknown> & PushContext;

/**
 * Marks an open pull request while a freeze or a closed window blocks its merge,
 * and removes the mark afterwards.
 *
 * @returns the result of the step, if the merge is blocked
 */
export async function applyMergeBlock(
  forge: Forge,
  context: Context,
  request: PullRequest,
  retryAfterMs: number,
) {
  const blockers = (await context.mergeBlockers?.()) ?? [];
  const cause = blockers.map(({ message }) => message).join(' ');
  await updateMark(forge, context, request, cause);
  return cause
    ? {
        status: 'Running' as const,
        message: `Pull request #${request.number} must not be merged yet. ${cause}`,
        // The output omits `queued`, because `setDraft` removes the pull request from a
        // merge queue.
        output: {
          ...outputOf(request),
          blockedBy: blockers.map(it => it.gate),
        },
        conditions: [
          { ...conditionOf(request, context, cause), reason: 'Blocked' },
        ],
        waitingFor: 'window' as const,
        retryAfterMs,
      }
    : undefined;
}

/** Sets the mark, or removes it if there is no cause. A refusal is only logged. */
export async function updateMark(
  forge: Forge,
  context: Context,
  request: PullRequest,
  cause?: string,
): Promise<void> {
  try {
    await (cause
      ? mark(forge, context, request, cause)
      : unmark(forge, request));
  } catch (error) {
    if (!isTerminal(error)) {
      throw error;
    }
    context.logger.warn(
      `Failed to update the draft state or the description of ${request.url}. ${error}`,
    );
  }
}

/** Returns the gates that still blocked a pull request when it was merged. */
export async function ignoredBlockers(context: Context, { body }: PullRequest) {
  const gates = context.lastOutput?.blockedBy as string[] | undefined;
  // The last attempt may have removed the mark and merged, and then crashed.
  return gates &&
    (MARKER_LINE.test(body) || (await context.mergeBlockers?.())?.length)
    ? gates
    : undefined;
}

/** Writes the marker first, so that no draft is left without one. */
async function mark(
  { provider, call }: Forge,
  { lastOutput }: Context,
  { number, title, body, draft }: PullRequest,
  cause: string,
): Promise<void> {
  // A user who marks it as ready means to merge it, so set the draft only once.
  const setsDraft = !draft && !lastOutput?.blockedBy;
  const isOwn = setsDraft || (draft && MARKER_LINE.exec(body)?.[1] === 'draft');
  const marker = `<!-- Promotion-Blocked: ${isOwn ? 'draft' : 'notice'} -->`;
  const text = escapeForgeText(cause, 'markdown');
  const notice = NOTICE + text.slice(0, NOTICE_LENGTH - 70).trim();
  if (!body.includes(marker) || !body.includes(notice)) {
    const marked = [marker, notice, withoutMark(body)].join('\n\n');
    await provider.edit?.(call, { number, title, body: marked });
  }
  if (setsDraft && provider.edit) {
    await provider.setDraft?.(call, { number, draft: true });
  }
}

async function unmark({ provider, call }: Forge, request: PullRequest) {
  const { number, body, draft } = request;
  const kind = MARKER_LINE.exec(body)?.[1];
  if (kind) {
    // On some forges, the title makes it a draft.
    const { title } =
      (draft &&
        kind === 'draft' &&
        (await provider.setDraft?.(call, { number, draft: false }))) ||
      request;
    await provider.edit?.(call, { number, title, body: withoutMark(body) });
  }
}

export function withoutMark(body: string): string {
  return MARKER_LINE.test(body)
    ? body.replace(MARKER_LINE, '').replace(NOTICE_LINE, '')
    : body;
}

export async function isMergeBlocked(context: Context): Promise<boolean> {
  return ((await context.mergeBlockers?.()) ?? []).length > 0;
}
