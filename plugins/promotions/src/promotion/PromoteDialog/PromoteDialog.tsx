import { Button, Checkbox, TextAreaField } from '@backstage/ui';
import { ReactNode, useEffect, useState } from 'react';
import { Decision } from '@promotions/backstage-plugin-promotions-common';
import {
  isLiveRequest,
  memberDecisions,
  needsOverride,
  replacedVersion,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { Promote, usePromote } from './usePromote';
import { useTexts } from '../../texts/useTexts';
import { needsConfirmation } from '../../model/freightSets';
import { canBreakGlass } from '../../model/overrides';
import { ActionError, Dialog, Hint, Loading, useVersion } from '../../ui';
import { DecisionWarnings, SupersededPromotion } from '../Decision';
import { Companions } from './Companions';
import { DecisionPart } from './DecisionPart';
import { describeDraft, DraftMove, MoveChoice, rollsBack } from './draftMove';
import { MoveOptions, OlderVersionNotice } from './MoveOptions';
import {
  chooseVerb,
  hasNothingToSubmit,
  PromoteDialogState,
} from './promoteDialogState';
import { PromotionAhead } from './PromotionAhead';
import { SideEffects } from './SideEffects';
import { StepsPreview } from './StepsPreview';
import { PreviewWarning } from '../Changes';
import { FreightChanges } from './FreightChanges';
import { DraftDialogProps, draftFreightIds } from './props';
import styles from './PromoteDialog.module.css';
import { useTrainConfirmation } from './useTrainConfirmation';

export interface PromoteDialogProps extends DraftDialogProps {
  /** Named in the title, on pages that show several components. */
  component?: string;

  /** Replaces the submit button if the version is blocked. */
  blockedAction?(decision: Decision): ReactNode;

  /** Calls `onBreakGlass` at once if the decision needs an override. */
  overridesIfNeeded?: boolean;

  onWith(ids: string[] | undefined): void;

  /** Changes the version of a rollback. */
  onFreight(id: string): void;

  /** Switches to the break-glass dialog with the reason entered so far. */
  onBreakGlass(reason: string): void;
}

/** Previews a promotion with a dry run, and asks for confirmation. */
export function PromoteDialog(props: PromoteDialogProps) {
  const t = useTexts();
  const { pipelineId, stage, freight } = props;
  const [reason, setReason] = useState(props.reason ?? '');
  const [choice, setChoice] = useState<MoveChoice>();
  const [sourceHead, setSourceHead] = useState(false);
  const move = describeDraft(props, choice);
  const train = useTrainConfirmation(props, rollsBack(move));
  const promote = usePromote({
    outsideTrain: train.outsideTrain,
    pipelineId,
    stage: stage.name,
    freight: freight.id,
    with: props.with,
    seen: props.seen,
    revision: stage.current.map(entry => entry.freight).join(),
    ...move.fields,
    sourceHead: sourceHead || undefined,
    isRollback: rollsBack(move),
    onDone: props.onDone,
  });
  const { state, busy } = promote;
  const title = useTitle(props, state, move);
  const hasForm = !hasNothingToSubmit(state);
  // The break-glass dialog always promotes the tested commit, so do not offer
  // it if the user has chosen the head of the source branch.
  const mayOverride = !sourceHead && offersBreakGlass(props, state, move);
  const switchesToOverride =
    props.overridesIfNeeded &&
    // After a refusal, the user must first see what has changed.
    !promote.changed &&
    mayOverride &&
    state.kind !== 'loading' &&
    needsOverride(state.decision);
  useEffect(() => {
    if (switchesToOverride) {
      props.onBreakGlass(reason);
    }
  });

  return (
    <Dialog
      title={title}
      width={680}
      busy={busy}
      onClose={props.onClose}
      closeLabel={t(hasForm ? 'dialog.cancel' : 'dialog.close')}
      aside={
        mayOverride && (
          <Button
            variant="tertiary"
            isDisabled={busy}
            onPress={() => props.onBreakGlass(reason)}
          >
            {t('dialog.breakGlassInstead')}
          </Button>
        )
      }
      actions={
        hasForm ? (
          <SubmitButton
            promote={promote}
            move={move}
            reason={reason}
            isDisabled={train.isUnconfirmed}
          />
        ) : (
          state.kind !== 'loading' && props.blockedAction?.(state.decision)
        )
      }
    >
      <div className={styles.body}>
        <OlderVersionNotice {...props} move={move} />
        <MoveOptions
          {...props}
          move={move}
          state={state}
          busy={busy}
          onChoice={setChoice}
        />
        <PromotionPreview
          {...props}
          sourceHead={sourceHead}
          promote={promote}
          move={move}
        />
        {(sourceHead || offersHead(stage, move, promote)) && (
          <Checkbox
            isSelected={sourceHead}
            isDisabled={busy}
            onChange={setSourceHead}
          >
            {t('dialog.sourceHead')}
          </Checkbox>
        )}
        {hasForm && (
          <>
            <OtherRequests {...props} />
            {train.checkbox}
            <TextAreaField
              label={t('dialog.reason')}
              description={t('dialog.reasonHelp')}
              rows={2}
              value={reason}
              onChange={setReason}
              isDisabled={busy}
            />
          </>
        )}
        <ActionError error={promote.error} title={t('dialog.failedTitle')} />
      </div>
    </Dialog>
  );
}

function useTitle(
  {
    stage,
    freight,
    freightById,
    component,
    with: others = [],
  }: PromoteDialogProps,
  state: PromoteDialogState,
  move: DraftMove,
): string {
  const t = useTexts();
  const version = useVersion();
  const known = [...freightById.values()];
  const replaced = replacedVersion(stage.serving?.given, freight, known);
  const names = {
    freight: [
      version(freight, freight.id, [replaced]),
      ...others.map(id => version(freightById.get(id), id)),
    ].join(', '),
    stage: stage.name,
  };
  const verb = chooseVerb(state, move);
  // Until the backend answers, "Promote" could be wrong: it may become a request.
  const title =
    state.kind === 'loading' && verb === 'promote'
      ? t('inbox.heading', names)
      : t(`dialog.${verb}Title`, names);
  return component ? `${component}: ${title}` : title;
}

/** The break-glass dialog has no checkbox to only deploy, so it would lose that choice. */
function offersBreakGlass(
  { stage }: PromoteDialogProps,
  state: PromoteDialogState,
  move: DraftMove,
): boolean {
  return (
    stage.permissions.override &&
    move.kind !== 'onlyDeploy' &&
    state.kind !== 'loading' &&
    canBreakGlass(state.decision)
  );
}

function SubmitButton(props: {
  promote: Promote;
  move: DraftMove;
  reason: string;
  isDisabled: boolean;
}) {
  const t = useTexts();
  const { state, busy, submit } = props.promote;
  if (state.kind === 'loading') {
    return null;
  }
  const verb = chooseVerb(state, props.move);
  const hasWarnings = needsConfirmation(state.decision);
  return (
    <Button
      isPending={busy}
      isDisabled={props.isDisabled}
      onPress={() => submit(props.reason)}
    >
      {t(hasWarnings ? `dialog.anyway.${verb}` : `dialog.${verb}`)}
    </Button>
  );
}

/** Shows what the promotion would do, and the backend's decision. */
function PromotionPreview(
  props: PromoteDialogProps & {
    promote: Promote;
    move: DraftMove;
    sourceHead: boolean;
  },
) {
  const version = useVersion();
  const { pipelineId, stage, freight, freightById } = props;
  const { state, answer, changed, busy, error } = props.promote;
  const wouldRun = !hasNothingToSubmit(state);
  const marked = rollsBack(props.move) ? props.move.marked : [];
  return (
    <>
      {state.kind === 'request' && (
        <PreviewWarning
          pipelineId={pipelineId}
          stage={stage}
          freight={draftFreightIds(props)}
        />
      )}
      <PromotionAhead {...props} answer={answer} marked={marked} />
      <SideEffects {...props} effect={answer.effect} />
      {state.kind !== 'loading' && (
        <DecisionWarnings
          decisions={memberDecisions(state.decision)}
          nameOf={id => version(freightById.get(id), id)}
        />
      )}
      {wouldRun && (
        <SupersededPromotion
          stage={stage}
          freight={draftFreightIds(props)}
          freightById={freightById}
        />
      )}
      <FreightChanges {...props} marked={marked} />
      <Companions {...props} busy={busy} />
      {state.kind === 'loading' && !error && <Loading heights={[24, 24]} />}
      {wouldRun && !props.isRollback && answer.steps && (
        <StepsPreview
          key={[props.with, props.sourceHead].join()}
          with={props.with}
          sourceHead={props.sourceHead}
          pipelineId={pipelineId}
          stage={stage.name}
          freight={freight.id}
          steps={answer.steps}
        />
      )}
      {state.kind !== 'loading' && (
        <DecisionPart
          state={state}
          changed={changed}
          knownFreight={[...freightById.values()]}
        />
      )}
    </>
  );
}

/** Names the other versions of the origin that are requested for the stage. */
function OtherRequests(props: DraftDialogProps) {
  const t = useTexts();
  const version = useVersion();
  const { stage, freight, freightById } = props;
  const requested = stage.queue
    .filter(isLiveRequest)
    .flatMap(it => it.freight)
    .filter(id => !draftFreightIds(props).includes(id))
    .flatMap(id => freightById.get(id) ?? [])
    .filter(({ origin }) => origin === freight.origin);
  return requested.length > 0 ? (
    <Hint>
      {t('dialog.otherRequests', {
        stage: stage.name,
        freight: requested.map(it => version(it, it.id)).join(', '),
      })}
    </Hint>
  ) : null;
}

/** Whether the promotion would render an earlier commit of the source than its head. */
function offersHead(
  { upstreams }: DraftDialogProps['stage'],
  move: DraftMove,
  { state, answer: { steps = [] } }: Promote,
): boolean {
  return (
    !hasNothingToSubmit(state) &&
    (upstreams.length > 0 || rollsBack(move)) &&
    steps.some(it => it.clonesSource)
  );
}
