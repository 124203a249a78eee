import {
  PullRequest,
  StepContext,
  stepOwner,
} from '@promotions/backstage-plugin-promotions-node';
import { createHash } from 'node:crypto';

/*
 * Comments in the body of a request that people do not see, and by which
 * promotions know again what they have opened.
 */

type Marked = Pick<
  StepContext<unknown>,
  | 'freight'
  | 'idempotencyKey'
  | 'pipeline'
  | 'promotion'
  | 'stage'
  | 'target'
  | 'task'
>;

/** Whether this step has opened it, in whatever attempt. */
export function isOwn(
  { body }: Pick<PullRequest, 'body'>,
  context: Marked,
): boolean {
  return body.includes(stepMark(context));
}

/**
 * Whether promotions have opened it for what this one promotes to as well: the
 * same stage and target, and freight of the same origin.
 */
export function isOfSamePlace(
  { body, sourceBranch }: Pick<PullRequest, 'body' | 'sourceBranch'>,
  context: Marked,
): boolean {
  return body.includes(placeMark(context, sourceBranch));
}

/** Whether any step of the same promotion or task has opened it. */
export function isOfSameOwner(
  { body }: Pick<PullRequest, 'body'>,
  context: Marked,
): boolean {
  return body.includes(`<!-- Promotion-Step: ${stepOwner(context).id}/`);
}

export function withMarks(
  text: string,
  context: Marked,
  sourceBranch: string,
): string {
  return `${text.trim()}\n\n${stepMark(context)}\n${placeMark(
    context,
    sourceBranch,
  )}\n`;
}

function stepMark({ idempotencyKey }: Marked): string {
  return `<!-- Promotion-Step: ${idempotencyKey} -->`;
}

/**
 * With the branch in it, a body that a person has copied into another request
 * does not make that one of promotions.
 */
function placeMark(context: Marked, sourceBranch: string): string {
  const { pipeline, stage, target, task, freight } = context;
  const promoted = stepOwner(context).freight;
  const place = [
    pipeline.id,
    stage.name,
    target?.name,
    task?.name,
    // One member alone must not close the request of a set.
    ...promoted.map(one => freight.find(({ id }) => id === one)?.origin),
    sourceBranch,
  ];
  const hash = createHash('sha256').update(JSON.stringify(place));
  return `<!-- Promotion-Place: ${hash.digest('hex').slice(0, 32)} -->`;
}
