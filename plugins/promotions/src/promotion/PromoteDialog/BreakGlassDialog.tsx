import { FormEvent, useId, useState } from 'react';
import { Alert, Button, TextAreaField } from '@backstage/ui';
import {
  displayVersion,
  isOpen,
  memberDecisions,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { BreakGlass, useBreakGlass } from './useBreakGlass';
import { useTexts } from '../../texts/useTexts';
import { scopeOfRequest } from '../../model/overrides';
import {
  ActionError,
  Dialog,
  Loading,
  Problem,
  Sentence,
  useVersion,
} from '../../ui';
import { DecisionWarnings, SupersededPromotion } from '../Decision';
import {
  BreakGlassState,
  defaultOverrides,
  findPurpose,
  OverridePurpose,
  toBreakGlassState,
} from './breakGlassState';
import { Companions } from './Companions';
import { describeDraft, DraftMove, rollsBack } from './draftMove';
import { Expiry, expiryAt, ExpiryField } from './ExpiryField';
import { GateChoice } from './GateChoice';
import { NonOverridableRequirements } from './NonOverridableRequirements';
import { FreightChanges } from './FreightChanges';
import { PromotionAhead } from './PromotionAhead';
import { SideEffects } from './SideEffects';
import { DraftDialogProps, draftFreightIds } from './props';
import styles from './PromoteDialog.module.css';
import { useTrainConfirmation } from './useTrainConfirmation';

/** The user's input. */
interface OverrideForm {
  /** IDs of the selected gates. Undefined until the first decision has arrived. */
  chosen?: ReadonlySet<string>;
  reason: string;
  expiry: Expiry;
  /** Whether it was submitted with a field missing. */
  isIncomplete?: boolean;
}

/** The props that the parts of the dialog share. */
interface BreakGlassView {
  draft: DraftDialogProps;
  purpose: OverridePurpose;
  move: DraftMove;
  state: BreakGlassState;
  breakGlass: BreakGlass;
}

/**
 * Overrides gates and freezes for freight, or a set of freight, in one stage.
 */
export function BreakGlassDialog(draft: DraftDialogProps) {
  const t = useTexts();
  const formId = useId();
  const { pipelineId, stage, freight } = draft;
  const purpose = findPurpose(stage, draftFreightIds(draft));
  const move = describeDraft(draft);
  const [form, setForm] = useState<OverrideForm>({
    reason: draft.reason ?? '',
    expiry: { hours: 1 },
  });
  const update = (fields: Partial<OverrideForm>) =>
    setForm(previous => ({ ...previous, ...fields }));
  const train = useTrainConfirmation(
    draft,
    rollsBack(move) || purpose.kind !== 'promote',
  );
  const breakGlass = useBreakGlass({
    outsideTrain: train.outsideTrain,
    pipelineId,
    stage: stage.name,
    freight: freight.id,
    with: draft.with,
    mayPromote: purpose.kind === 'promote',
    chosen: form.chosen,
    suggestion: stage.suggestion,
    seen: draft.seen,
    rollback: move.fields.rollback,
    isDeclined: purpose.promotion?.request?.declined !== undefined,
    onDone: draft.onDone,
  });
  const { decision, preview, gates } = breakGlass;
  const state = toBreakGlassState(purpose, decision, preview);
  if (state.kind !== 'loading' && !form.chosen) {
    // Preselect only once, so that polling does not change the user's selection.
    update({ chosen: new Set(defaultOverrides(state.choices)) });
  }
  const view = { draft, purpose, move, state, breakGlass };

  const submit = (event: FormEvent) => {
    event.preventDefault();
    const scope = findScope(purpose, form.expiry);
    if (gates.length === 0 || scope === 'invalid') {
      update({ isIncomplete: true });
    } else {
      breakGlass.submit({ reason: form.reason.trim(), scope });
    }
  };

  return (
    <Dialog
      title={t(
        draft.isRollback ? 'dialog.rollbackTitle' : 'dialog.breakGlassTitle',
        { freight: displayVersion(freight), stage: stage.name },
      )}
      width={680}
      busy={breakGlass.busy}
      onClose={draft.onClose}
      closeLabel={t(
        state.kind === 'choosing' ? 'dialog.cancel' : 'dialog.close',
      )}
      actions={
        <OverrideButton
          {...view}
          formId={formId}
          isDisabled={train.isUnconfirmed}
        />
      }
    >
      <form id={formId} className={styles.body} onSubmit={submit}>
        <OverrideSummary {...view} />
        <OverrideFields {...view} form={form} update={update} />
        {train.checkbox}
        <ActionError error={breakGlass.error} title={t('panel.failed')} />
      </form>
    </Dialog>
  );
}

/** Returns how long the override lasts, unless it is part of a promotion. */
function findScope(purpose: OverridePurpose, expiry: Expiry) {
  switch (purpose.kind) {
    case 'promote':
      return undefined;
    case 'allowLater': {
      const expiresAt = expiryAt(expiry, new Date());
      return expiresAt ? { expiresAt } : 'invalid';
    }
    default:
      return scopeOfRequest(purpose.promotion);
  }
}

function OverrideButton(
  props: BreakGlassView & { formId: string; isDisabled: boolean },
) {
  const t = useTexts();
  const { draft, state, purpose, move, breakGlass } = props;
  if (state.kind !== 'choosing') {
    return null;
  }
  const { gates, preview, busy, isPreviewing } = breakGlass;
  const chooseLabel = () => {
    if (preview?.decision.verdict === 'Waiting') {
      return 'dialog.passAndRequest';
    }
    // A user who may not promote gets no dry run. The request starts if every
    // open gate is selected.
    const starts =
      purpose.kind === 'promote' ||
      (purpose.kind === 'unblockRequest' &&
        state.choices.every(it => !isOpen(it) || gates.includes(it.id)));
    if (!starts) {
      return 'dialog.passOnly';
    }
    if (move.kind === 'keep') {
      return 'dialog.passAndKeep';
    }
    return draft.isRollback || rollsBack(move)
      ? 'dialog.passAndRollBack'
      : 'dialog.passAndPromote';
  };
  return (
    <Button
      type="submit"
      form={props.formId}
      destructive
      isPending={busy}
      isDisabled={
        props.isDisabled ||
        isPreviewing ||
        state.refusal !== undefined ||
        state.unmet.length > 0
      }
    >
      {t(chooseLabel())}
    </Button>
  );
}

/** Shows the warnings, and what the promotion would change. */
function OverrideSummary({ draft, purpose, move, breakGlass }: BreakGlassView) {
  const t = useTexts();
  const version = useVersion();
  const { stage, freightById } = draft;
  return (
    <>
      <Alert status="warning" icon title={t('dialog.breakGlassWarning')} />
      {breakGlass.decision && (
        <DecisionWarnings
          decisions={memberDecisions(breakGlass.decision)}
          nameOf={id => version(freightById.get(id), id)}
        />
      )}
      <PromotionAhead
        {...draft}
        answer={breakGlass.preview}
        marked={move.marked}
      />
      <SupersededPromotion
        stage={stage}
        freight={draftFreightIds(draft)}
        freightById={freightById}
        request={purpose.promotion}
      />
      <FreightChanges {...draft} marked={move.marked} />
      <Companions {...draft} />
      <SideEffects {...draft} effect={breakGlass.preview?.effect} />

      {breakGlass.stillBlocked && (
        <Alert
          role="alert"
          status="warning"
          icon
          title={t('dialog.changedTitle')}
          description={t('dialog.changed')}
        />
      )}
    </>
  );
}

function OverrideFields(
  props: BreakGlassView & {
    form: OverrideForm;
    update(fields: Partial<OverrideForm>): void;
  },
) {
  const t = useTexts();
  const { draft, purpose, state, breakGlass, form, update } = props;
  const { gates, loadError, busy } = breakGlass;
  if (state.kind === 'loading') {
    return loadError ? (
      <Problem error={loadError} />
    ) : (
      <Loading heights={[24, 24]} />
    );
  }
  if (state.kind === 'impossible') {
    return (
      <>
        {state.availability.length > 0 && (
          <NonOverridableRequirements availability={state.availability} />
        )}
        {state.choices.length === 0 && (
          <p className={styles.hint}>{t('dialog.nothingToPass')}</p>
        )}
      </>
    );
  }
  const { isIncomplete = false, expiry } = form;
  return (
    <>
      <GateChoice
        choices={state.choices}
        chosen={gates}
        missing={isIncomplete && gates.length === 0}
        unmet={state.unmet}
        onChange={selected => update({ chosen: new Set(selected) })}
      />
      <TextAreaField
        label={t('dialog.reason')}
        description={t('dialog.overrideReasonHelp')}
        rows={2}
        isRequired
        validate={value => (value.trim() ? null : t('dialog.reasonNeeded'))}
        value={form.reason}
        onChange={reason => update({ reason })}
        isDisabled={busy}
      />
      {purpose.kind === 'allowLater' && (
        <>
          <ExpiryField
            value={expiry}
            onChange={changed => update({ expiry: changed })}
            isInvalid={isIncomplete && !expiryAt(expiry, new Date())}
          />
          <p className={styles.hint}>
            {t(
              draft.stage.controlFlow
                ? 'dialog.passesOnHelp'
                : 'dialog.passOnlyHelp',
            )}
          </p>
        </>
      )}
      {state.refusal && state.unmet.length === 0 && (
        <Alert
          role="alert"
          status="warning"
          icon
          title={<Sentence text={state.refusal} />}
        />
      )}
    </>
  );
}
