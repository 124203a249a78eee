import { FormEvent, useId, useState } from 'react';
import { Alert, Button, TextAreaField } from '@backstage/ui';
import {
  Promotion,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import {
  displayVersion,
  isOpen,
  memberDecisions,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { useBreakGlass } from './useBreakGlass';
import { useTexts } from '../../texts/useTexts';
import { jointRequirements } from '../../model/freightSets';
import { overrideOptions, scopeOfRequest } from '../../model/overrides';
import { moveOf, rollbackIntent } from '../../model/rollback';
import {
  ActionError,
  Dialog,
  Loading,
  Problem,
  Sentence,
  useVersion,
} from '../../ui';
import { DecisionWarnings, SupersededPromotion } from '../Decision';
import { Companions } from './Companions';
import { Expiry, expiryAt, ExpiryField } from './ExpiryField';
import { GateChoice } from './GateChoice';
import { NonOverridableRequirements } from './NonOverridableRequirements';
import { FreightChanges } from './FreightChanges';
import { DraftDialogProps } from './props';
import styles from './PromoteDialog.module.css';

/**
 * Preselects approvals only if nothing else blocks, because approvers may still
 * approve.
 */
function defaultOverrides(choices: Requirement[]): string[] {
  const open = choices.filter(isOpen);
  const others = open.filter(({ kind }) => kind !== 'approval');
  return (others.length > 0 ? others : open).map(({ id }) => id);
}

/**
 * Overrides gates and freezes for freight, or a set of freight, in one stage.
 */
export function BreakGlassDialog(props: DraftDialogProps) {
  const t = useTexts();
  const version = useVersion();
  const formId = useId();
  const { pipelineId, stage, freight, onClose } = props;
  const ids = [freight.id, ...(props.with ?? [])];
  const isSame = (it: Promotion) => ids.every(id => it.freight.includes(id));
  const running =
    stage.promotion && isSame(stage.promotion) ? stage.promotion : undefined;
  const blockers = running?.progress?.mergeBlockers;
  // Freight passes through a control flow stage automatically.
  const promote = stage.permissions.promote && !stage.controlFlow && !blockers;
  const waiting = blockers ? running : stage.queue.find(isSame);
  const request = promote ? undefined : waiting;
  const needsExpiry = !promote && !request;
  const [chosen, setChosen] = useState<ReadonlySet<string>>();
  const [reason, setReason] = useState(props.reason ?? '');
  const [expiry, setExpiry] = useState<Expiry>({ hours: 1 });
  const [missing, setMissing] = useState(false);
  const breakGlass = useBreakGlass({
    pipelineId,
    stage: stage.name,
    freight: freight.id,
    with: props.with,
    mayPromote: promote,
    chosen,
    suggestion: stage.suggestion,
    seen: props.seen,
    rollback: props.isRollback || rollbackIntent(stage, ids, props.freightById),
    isDeclined: waiting?.request?.declined !== undefined,
    onDone: props.onDone,
  });
  const { decision, gates, preview, busy } = breakGlass;
  const overridable = decision && overrideOptions(decision, blockers);
  const possible =
    overridable &&
    overridable.availability.length === 0 &&
    overridable.choices.length > 0;
  if (overridable && !chosen) {
    // Preselect once, from the first decision the user sees. Requirements that
    // were not evaluated may turn out to be met.
    setChosen(new Set(defaultOverrides(overridable.choices)));
  }
  const unmet = (preview ? jointRequirements(preview.decision) : []).filter(
    ({ status }) => status === 'Unmet',
  );
  const refusal = preview?.effect?.kind === 'refuse' && preview.effect.message;
  const isRollback =
    props.isRollback ||
    moveOf(stage, freight.id, props.freightById) === 'return';
  const startText = isRollback
    ? 'dialog.passAndRollBack'
    : 'dialog.passAndPromote';
  const promoteText =
    preview?.decision.verdict === 'Waiting'
      ? 'dialog.passAndRequest'
      : startText;
  // A user who may not promote gets no dry run.
  const releasesRequest =
    request &&
    !blockers &&
    overridable?.choices.every(it => !isOpen(it) || gates.includes(it.id));

  const submit = (event: FormEvent) => {
    event.preventDefault();
    const expiresAt = needsExpiry ? expiryAt(expiry, new Date()) : undefined;
    if (gates.length === 0 || (needsExpiry && !expiresAt)) {
      setMissing(true);
      return;
    }
    const scope = expiresAt
      ? { expiresAt }
      : request && scopeOfRequest(request);
    breakGlass.submit({ reason: reason.trim(), scope });
  };

  return (
    <Dialog
      title={t(
        props.isRollback ? 'dialog.rollbackTitle' : 'dialog.breakGlassTitle',
        {
          freight: displayVersion(freight),
          stage: stage.name,
        },
      )}
      width={680}
      busy={busy}
      onClose={onClose}
      closeLabel={t(possible ? 'dialog.cancel' : 'dialog.close')}
      actions={
        possible && (
          <Button
            type="submit"
            form={formId}
            destructive
            isPending={busy}
            isDisabled={
              breakGlass.isPreviewing || Boolean(refusal) || unmet.length > 0
            }
          >
            {t(promote || releasesRequest ? promoteText : 'dialog.passOnly')}
          </Button>
        )
      }
    >
      <form id={formId} className={styles.body} onSubmit={submit}>
        <Alert status="warning" icon title={t('dialog.breakGlassWarning')} />
        {decision && (
          <DecisionWarnings
            decisions={memberDecisions(decision)}
            nameOf={id => version(props.freightById.get(id), id)}
          />
        )}
        <SupersededPromotion
          stage={stage}
          freight={ids}
          freightById={props.freightById}
          request={waiting}
        />
        <FreightChanges {...props} isRollback={isRollback} />
        <Companions {...props} />
        {!decision && !breakGlass.loadError && <Loading heights={[24, 24]} />}
        {breakGlass.loadError && <Problem error={breakGlass.loadError} />}
        {breakGlass.stillBlocked && (
          <Alert
            role="alert"
            status="warning"
            icon
            title={t('dialog.changedTitle')}
            description={t('dialog.changed')}
          />
        )}
        {overridable && overridable.availability.length > 0 && (
          <NonOverridableRequirements availability={overridable.availability} />
        )}
        {overridable?.choices.length === 0 && (
          <p className={styles.hint}>{t('dialog.nothingToPass')}</p>
        )}
        {possible && (
          <>
            <GateChoice
              choices={overridable.choices}
              chosen={gates}
              missing={missing && gates.length === 0}
              unmet={unmet}
              onChange={selected => setChosen(new Set(selected))}
            />
            <TextAreaField
              label={t('dialog.reason')}
              description={t('dialog.overrideReasonHelp')}
              rows={2}
              isRequired
              validate={value =>
                value.trim() ? null : t('dialog.reasonNeeded')
              }
              value={reason}
              onChange={setReason}
              isDisabled={busy}
            />
            {needsExpiry && (
              <>
                <ExpiryField
                  value={expiry}
                  onChange={setExpiry}
                  isInvalid={missing && !expiryAt(expiry, new Date())}
                />
                <p className={styles.hint}>
                  {t(
                    stage.controlFlow
                      ? 'dialog.passesOnHelp'
                      : 'dialog.passOnlyHelp',
                  )}
                </p>
              </>
            )}
          </>
        )}
        {refusal && unmet.length === 0 && (
          <Alert
            role="alert"
            status="warning"
            icon
            title={<Sentence text={refusal} />}
          />
        )}
        <ActionError error={breakGlass.error} title={t('panel.failed')} />
      </form>
    </Dialog>
  );
}
