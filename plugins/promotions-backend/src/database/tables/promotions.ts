import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { hasPromotionEnded } from '../../planner/pass/state/work';
import { flag, instant, json, number, text } from './column';
import { Changed, Table } from './Table';

/** A literal, so that the planner can use the partial index. */
export const IN_FLIGHT = "phase in ('Pending', 'Running')";
export const SUCCEEDED = "phase = 'Succeeded'";
export const INTERRUPTED = 'desired_state is not null';
/** Excludes a request that was withdrawn before it started. */
export const ATTEMPTED = "(started_at is not null or phase <> 'Aborted')";

export const promotions = new Table<Omit<Promotion, 'outcome' | 'made'>>({
  name: 'promotions',
  key: ['id'],
  columns: {
    id: text('id'),
    pipelineId: text('pipeline_id'),
    stage: text('stage'),
    freight: json('freight'),
    phase: text('phase'),
    message: text('message'),
    cause: text('cause'),
    priority: number('priority'),
    reason: text('reason'),
    trigger: text('trigger'),
    requestedBy: text('requested_by'),
    createdAt: instant('created_at'),
    startedAt: instant('started_at'),
    finishedAt: instant('finished_at'),
    abortRequestedBy: text('abort_requested_by'),
    abortedByPause: flag('aborted_by_pause'),
    rollbackOf: text('rollback_of'),
    rollback: json('rollback_details'),
    sourceHead: flag('source_head'),
    sourceCommits: json('source_commits'),
    trainId: text('train_id'),
    trainTitle: text('train_title'),
    retryOf: text('retry_of'),
    retryStart: json('retry_start'),
    desiredState: text('desired_state'),
    landing: json('landing'),
    unchanged: flag('unchanged'),
    wroteToEnvironment: flag('wrote_to_environment'),
    environment: text('environment'),
    planDigest: text('plan_digest'),
    boundPlan: text('bound_plan'),
    request: json('request'),
    progress: json('progress'),
    problem: json('problem'),
    decision: json('decision'),
  },
});

/** Whether the change finishes the promotion. */
export function isEnding({ before, after }: Changed<Promotion>): boolean {
  return (
    after !== undefined &&
    hasPromotionEnded(after) &&
    !(before && hasPromotionEnded(before))
  );
}
