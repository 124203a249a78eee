import { Alert, Button, Checkbox, TextAreaField } from '@backstage/ui';
import { ReactNode, useState } from 'react';
import {
  isLiveRequest,
  memberDecisions,
  outsideChangeIn,
  replacedVersion,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { usePromote } from './usePromote';
import { useTexts } from '../../texts/useTexts';
import { isOlder } from '../../model/artifactChanges';
import { needsApproval } from '../../model/approvals';
import { needsConfirmation } from '../../model/freightSets';
import { canBreakGlass } from '../../model/overrides';
import { moveOf, rollbackIntent } from '../../model/rollback';
import { ActionError, Dialog, Hint, Loading, useVersion } from '../../ui';
import { DecisionWarnings, SupersededPromotion } from '../Decision';
import { Companions } from './Companions';
import { DecisionPart } from './DecisionPart';
import { EarlierVersions } from './EarlierVersions';
import { SideEffects } from './SideEffects';
import { StepsPreview } from './StepsPreview';
import { FreightChanges } from './FreightChanges';
import { DraftDialogProps } from './props';
import { buttonActions } from '../../model/findings';
import styles from './PromoteDialog.module.css';

export interface PromoteDialogProps extends DraftDialogProps {
  /** Named in the title, on pages that show several components. */
  component?: string;

  /** Replaces the submit button if the version is blocked. */
  blockedAction?: ReactNode;

  onWith(ids: string[] | undefined): void;

  /** Changes the version of a rollback. */
  onFreight(id: string): void;

  /** Switches to the break-glass dialog with the reason entered so far. */
  onBreakGlass(reason: string): void;
}

/** Previews a promotion and asks for confirmation. */
export function PromoteDialog(props: PromoteDialogProps) {
  const t = useTexts();
  const version = useVersion();
  const { pipelineId, stage, freight, onClose } = props;
  const knownFreight = [...props.freightById.values()];
  const replaced = replacedVersion(stage.actual, freight, knownFreight);
  const [reason, setReason] = useState(props.reason ?? '');
  const [isChosenRollback, setChosenRollback] = useState(false);
  const [onlyDeploys, setOnlyDeploys] = useState(false);
  const ids = [freight.id, ...(props.with ?? [])];
  const promote = usePromote({
    pipelineId,
    stage: stage.name,
    freight: freight.id,
    with: props.with,
    seen: props.seen,
    revision: stage.current.map(entry => entry.freight).join(),
    rollback:
      props.isRollback ||
      isChosenRollback ||
      rollbackIntent(stage, ids, props.freightById),
    mark: onlyDeploys ? false : undefined,
    onDone: props.onDone,
  });
  const { offer, decision, steps, busy } = promote;
  const refused = offer === 'refused';
  const request = offer === 'request';
  const move = moveOf(stage, freight.id, props.freightById);
  const keep = outsideChangeIn(stage)?.freight.includes(freight.id) ?? false;
  const goesBack = !keep && (props.isRollback || move === 'return');
  const rollback = (goesBack && !onlyDeploys) || (!keep && isChosenRollback);
  const names = {
    freight: [
      version(freight, freight.id, [replaced]),
      ...(props.with ?? []).map(id => version(props.freightById.get(id), id)),
    ].join(', '),
    stage: stage.name,
  };
  const breakGlass =
    stage.permissions.override &&
    !onlyDeploys &&
    decision &&
    canBreakGlass(decision);
  const verb = verbOf({
    requestRollback: request && rollback,
    requestOverride: promote.overriders !== undefined,
    requestApproval: request && !!decision && needsApproval(decision),
    request,
    rollback,
    keep,
    restore: buttonActions(stage).some(
      it => it.kind === 'restore' && it.freight.includes(freight.id),
    ),
  });
  const requested = stage.queue
    .filter(isLiveRequest)
    .flatMap(it => it.freight)
    .filter(id => !ids.includes(id))
    .flatMap(id => props.freightById.get(id) ?? [])
    .filter(({ origin }) => origin === freight.origin);
  const hasWarnings = decision && needsConfirmation(decision);
  // Only the decision shows whether this promotes or requests.
  const title =
    !decision && verb === 'promote'
      ? t('inbox.heading', names)
      : t(`dialog.${verb}Title`, names);

  return (
    <Dialog
      title={props.component ? `${props.component}: ${title}` : title}
      width={680}
      busy={busy}
      onClose={onClose}
      closeLabel={t(refused ? 'dialog.close' : 'dialog.cancel')}
      aside={
        breakGlass && (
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
        refused
          ? props.blockedAction
          : decision && (
              <Button isPending={busy} onPress={() => promote.submit(reason)}>
                {t(hasWarnings ? `dialog.anyway.${verb}` : `dialog.${verb}`)}
              </Button>
            )
      }
    >
      <div className={styles.body}>
        {replaced && isOlder(freight, replaced) && !rollback && !keep && (
          <Alert
            status="warning"
            icon
            title={t('dialog.olderNotice', {
              stage: stage.name,
              current: version(replaced, replaced.id, [freight]),
            })}
          />
        )}
        {move === 'down' && !refused && !keep && !props.isRollback && (
          <Checkbox
            isSelected={isChosenRollback}
            isDisabled={busy}
            onChange={setChosenRollback}
          >
            {t('dialog.asRollback')}
          </Checkbox>
        )}
        {goesBack && !props.with?.length && (
          <EarlierVersions {...props} busy={busy} />
        )}
        {goesBack && (
          <Checkbox
            isSelected={onlyDeploys}
            isDisabled={busy}
            onChange={setOnlyDeploys}
          >
            {t('dialog.onlyDeploy')}
          </Checkbox>
        )}
        {onlyDeploys && (
          <Hint>{t('dialog.marksNothing', { stage: stage.name })}</Hint>
        )}
        <SideEffects {...props} effect={promote.effect} />
        {decision && (
          <DecisionWarnings
            decisions={memberDecisions(decision)}
            nameOf={id => version(props.freightById.get(id), id)}
          />
        )}
        {!refused && (
          <SupersededPromotion
            stage={stage}
            freight={ids}
            freightById={props.freightById}
          />
        )}
        <FreightChanges {...props} isRollback={rollback} />
        <Companions {...props} busy={busy} />
        {!decision && !promote.error && <Loading heights={[24, 24]} />}
        {!refused && !props.isRollback && steps && (
          <StepsPreview
            key={props.with?.join()}
            with={props.with}
            pipelineId={pipelineId}
            stage={stage.name}
            freight={freight.id}
            steps={steps}
          />
        )}
        {decision && (
          <DecisionPart
            promote={promote}
            decision={decision}
            knownFreight={knownFreight}
          />
        )}
        {!refused && requested.length > 0 && (
          <Hint>
            {t('dialog.otherRequests', {
              stage: stage.name,
              freight: requested.map(it => version(it, it.id)).join(', '),
            })}
          </Hint>
        )}
        {!refused && (
          <TextAreaField
            label={t('dialog.reason')}
            description={t('dialog.reasonHelp')}
            rows={2}
            value={reason}
            onChange={setReason}
            isDisabled={busy}
          />
        )}
        <ActionError error={promote.error} title={t('dialog.failedTitle')} />
      </div>
    </Dialog>
  );
}

/** In order of precedence. */
const VERBS = [
  'requestRollback',
  'requestOverride',
  'requestApproval',
  'request',
  'rollback',
  'keep',
  'restore',
] as const;

function verbOf(is: Record<(typeof VERBS)[number], boolean>) {
  return VERBS.find(verb => is[verb]) ?? 'promote';
}
