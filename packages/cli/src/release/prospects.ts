import {
  BoardStage,
  compareFreight,
  Decision,
  PromotionDetails,
} from '@promotions/backstage-plugin-promotions-common';
import {
  classifyPromotion,
  displayVersion,
  ExplainedCause,
  hasDrift,
  needsOverride,
  objectionsInStatus,
  StageExplanation,
  warningsToForce,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { boardFreight, findStage } from '../commands/session';
import { CliError } from '../exitCodes';
import { explanationText, VersionInStage } from './readStage';

/** Unmet, these change only if a user reverses a decision or edits the pipeline. */
const FINAL_KINDS = ['origin', 'rejected', 'approval'];

const WORST_FIRST: StageExplanation['status'][] = [
  'Failed',
  'Blocked',
  'Waiting',
  'Ready',
  'NoVersion',
  'Drifted',
  'Unhealthy',
  'InProgress',
  'Released',
];

/** Returns the member of a set that is furthest from being released. */
export function leastReleased(views: VersionInStage[]): VersionInStage {
  const rank = (view: VersionInStage) =>
    WORST_FIRST.indexOf(view.explanation.status);
  return views.reduce((a, b) => (rank(b) < rank(a) ? b : a));
}

/** Whether the stage verified the version, and did not roll it back. */
export function wasVerifiedInStage({
  freight,
  stage,
}: VersionInStage): boolean {
  const { name } = stage;
  return (
    Object.hasOwn(freight.status.verifiedIn, name) &&
    !objectionsInStatus({ name }, freight).some(
      it => it.kind === 'rolledBackHere',
    )
  );
}

/**
 * Returns the warnings that need `--force`. Restoring the current version after
 * an outside change repairs drift, which does not.
 */
export function blockingWarnings(
  { stage, freight, decision }: VersionInStage,
  isRollback: boolean,
) {
  const isRestore =
    stage.current.some(entry => entry.freight === freight.id) &&
    (decision.overwrites !== undefined || hasDrift(stage));
  return warningsToForce(decision, isRollback ? 'rollBack' : 'promote').filter(
    warning => !isRestore || warning.stage !== stage.name,
  );
}

/** Explains why the version cannot be promoted now. */
export function refusal(
  { explanation }: VersionInStage,
  decision: Decision,
  message: string,
  isRollback: boolean,
): CliError {
  if (isRollback && needsOverride(decision)) {
    const text = `${message} To request an override, add --request.`;
    return new CliError('refused', text, { decision, explanation });
  }
  const text = ['Waiting', 'Blocked'].includes(explanation.status)
    ? explanationText(explanation)
    : message;
  const hint =
    decision.verdict === 'Waiting'
      ? ' To promote it when it is ready, add --wait or --request.'
      : '';
  return new CliError('refused', text + hint, { decision, explanation });
}

/** Returns an error if the stage has or is receiving a newer version. */
export function supersededIn(
  { board, freight }: VersionInStage,
  stage: BoardStage,
): CliError | undefined {
  const { name } = stage;
  const byId = new Map(boardFreight(board).map(item => [item.id, item]));
  const found = classifyPromotion(
    stage,
    [freight],
    { kind: 'forwardOnly' },
    byId,
  );
  const [newer] = found.newer.sort(compareFreight);
  const version = displayVersion(freight);
  return (
    newer &&
    new CliError(
      'superseded',
      `${version} is superseded by ${displayVersion(
        newer,
      )} in ${name}. To go back to it, use rollback, or promote with --no-mark if the newer version is not bad.`,
    )
  );
}

/** Returns an error if the version is rejected, or the stage does not take it. */
export function finalRefusal(view: VersionInStage): CliError | undefined {
  const { freight, stage, decision } = view;
  const unmet = decision.requirements.find(
    ({ kind, status }) => status === 'Unmet' && FINAL_KINDS.includes(kind),
  );
  const subject = `${displayVersion(freight)} is blocked from ${stage.name}.`;
  return (
    unmet &&
    new CliError('refused', `${subject} ${unmet.message}`, { decision })
  );
}

/**
 * Returns an error unless the version can still pass an upstream stage.
 *
 * @param patient - whether to wait for users to promote it upstream
 */
export function upstreamDeadEnd(
  view: VersionInStage,
  patient: boolean,
): CliError | undefined {
  const errors = view.explanation.causes
    .filter(cause => cause.stage !== view.stage.name)
    .map(cause => deadEnd(view, cause, patient));
  return errors.every(Boolean) ? errors[0] : undefined;
}

function deadEnd(
  view: VersionInStage,
  cause: ExplainedCause,
  patient: boolean,
): CliError | undefined {
  const { board, freight, explanation } = view;
  const stage = findStage(board, cause.stage);
  const { run, promotion, queue, autoPromotion } = stage;
  const ownRun = run?.freight === freight.id ? run : undefined;
  const error = (outcome: 'failed' | 'refused') =>
    new CliError(outcome, explanationText(explanation), { explanation });
  if (
    ownRun?.state === 'Progressing' ||
    [promotion, ...queue].some(it => it?.freight.includes(freight.id))
  ) {
    return undefined;
  }
  if (['failed', 'rolledBack', 'unhealthy'].includes(cause.kind)) {
    return error('failed');
  }
  const isAutomatic =
    stage.controlFlow ||
    stage.external ||
    (autoPromotion.enabled &&
      cause.kind !== 'paused' &&
      !(
        autoPromotion.manualReason && stage.suggestion?.freight === freight.id
      ));
  return (
    supersededIn(view, stage) ??
    (isAutomatic || patient ? undefined : error('refused'))
  );
}

/** Lists the changes that a waiting request needs to have confirmed. */
export function confirmationRequired(
  stage: string,
  planChange: NonNullable<PromotionDetails['planChange']>,
): CliError {
  const lines = [
    `The plan of ${stage} has changed since the promotion was requested:`,
    ...planChange.changes.map(({ path, label = path, before, after }) =>
      (before ?? after) === undefined
        ? `  ${label}`
        : `  ${label}: ${before ?? '(none)'} -> ${after ?? '(none)'}`,
    ),
    `Run promote with --plan ${planChange.plan} to confirm it.`,
  ];
  return new CliError('refused', lines.join('\n'), { planChange });
}
