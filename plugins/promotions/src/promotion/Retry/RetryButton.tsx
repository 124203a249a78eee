import { useState } from 'react';
import { useNavigate } from 'react-router-dom';
import { Button, ButtonLink } from '@backstage/ui';
import {
  Decision,
  Freight,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import { isRollbackPromotion } from '@promotions/backstage-plugin-promotions-common/pages';
import { useRunHref } from '../../navigation/useRunHref';
import { useTexts } from '../../texts/useTexts';
import { errorMessage } from '../../data/errorKind';
import { needsConfirmation } from '../../model/freightSets';
import { ActionError, Hint } from '../../ui';
import { RetryDialog } from './RetryDialog';
import { useRetry } from './useRetry';
import { useStartText } from './useStartText';
import styles from './Retry.module.css';

export interface RetryButtonProps {
  promotion: Promotion;
  /** Optional. Defaults to opening the page of the new promotion. */
  onRetried?(retry: Promotion): void;
  /** Names the versions in the dialog. */
  knownFreight?: readonly Freight[];
  variant?: 'primary' | 'secondary';
  /** Makes no request until it is pressed, and then opens the dialog unless it is blocked. */
  isLazy?: boolean;
}

/**
 * Retries a failed promotion: with one click if it is ready, and otherwise
 * through a dialog that lists the requirements. Renders nothing if the
 * promotion has not failed or the user may not promote.
 */
export function RetryButton(props: RetryButtonProps) {
  const { promotion, knownFreight = [], variant = 'primary' } = props;
  const t = useTexts();
  const startText = useStartText();
  const navigate = useNavigate();
  const runHref = useRunHref();
  const [isOpen, setOpen] = useState<boolean>();
  const [wasPressed, setPressed] = useState(false);
  const { canRetry, preview, previewError, busy, error, retry } = useRetry(
    promotion,
    wasPressed || !props.isLazy,
  );
  const isRollback = isRollbackPromotion(promotion);
  const readyKey = isRollback ? 'retry.actionRollback' : 'retry.action';
  const titleOf = (action: string) =>
    t('retry.inStage', { action, stage: promotion.stage });

  if (props.isLazy && canRetry && !preview && !previewError) {
    // Same structure as below, so that the button keeps the focus.
    return (
      <div className={styles.retry}>
        <Button
          size="small"
          variant={variant}
          aria-label={titleOf(t(readyKey))}
          isPending={wasPressed}
          onPress={() => setPressed(true)}
        >
          {t(readyKey)}
        </Button>
      </div>
    );
  }
  if (preview?.existing) {
    const href = runHref(preview.existing);
    return href ? (
      <ButtonLink size="small" variant="secondary" href={href}>
        {t('retry.view')}
      </ButtonLink>
    ) : null;
  }
  if (preview && !preview.permitted) {
    return null;
  }
  if (!preview?.decision) {
    const cause =
      preview?.conflict ?? (previewError && errorMessage(previewError));
    return cause ? <Hint>{t('retry.unavailable', { cause })}</Hint> : null;
  }

  const { decision, start, overriders } = preview;
  const verdict = overriders ? 'Waiting' : decision.verdict;
  const isBlocked = verdict === 'Blocked';
  const action = t(
    (
      {
        Eligible: readyKey,
        Waiting: 'retry.request',
        Blocked: 'retry.blocked',
      } as const
    )[verdict],
  );
  const title = titleOf(action);
  const submit = async () => {
    const created = await retry();
    if (!created) {
      return;
    }
    setOpen(false);
    const href = runHref(created.id);
    if (props.onRetried) {
      props.onRetried(created);
    } else if (href) {
      navigate(href);
    }
  };
  return (
    <div className={styles.retry}>
      <Button
        size="small"
        variant={isBlocked ? 'secondary' : variant}
        aria-label={title}
        isPending={busy}
        onPress={
          props.isLazy || needsReview(decision) ? () => setOpen(true) : submit
        }
      >
        {action}
      </Button>
      {start && !props.isLazy && <Hint>{startText(start)}</Hint>}
      {(isOpen ?? (wasPressed && !isBlocked)) ? (
        <RetryDialog
          title={title}
          action={action}
          decision={decision}
          overriders={overriders}
          start={start}
          knownFreight={knownFreight}
          busy={busy}
          error={error}
          onSubmit={submit}
          onClose={() => setOpen(false)}
        />
      ) : (
        <ActionError error={error} title={t('retry.failed')} />
      )}
    </div>
  );
}

function needsReview(decision: Decision): boolean {
  return decision.verdict !== 'Eligible' || needsConfirmation(decision);
}
