import { useState } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import { Button, Text, TextField } from '@backstage/ui';
import {
  InboxItem,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isOpen,
  isRollbackPromotion,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { promotionsApiRef } from '../../api';
import { useAction } from '../../data/useAction';
import { useActionAnalytics } from '../../data/useActionAnalytics';
import { useLastingError } from '../../data/useLastingError';
import { useTexts } from '../../texts/useTexts';
import { scopeOfRequest } from '../../model/overrides';
import { ActionError } from '../../ui';
import { RequirementList } from '../Decision';
import { DeclineButton } from '../Requests';
import shared from '../../ui/shared.module.css';
import styles from './ApprovalsPage.module.css';

/** Grants or declines the override that a pending promotion requests. */
export function OverrideForm(props: {
  item: InboxItem;
  promotion: Promotion;
  gates: string[];
  /** `choice` is undefined after a failure. */
  onSettled(choice: 'override' | 'decline' | undefined): void;
}) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const track = useActionAnalytics();
  const { busy, error, run } = useAction();
  useLastingError(error);
  const { promotion, gates } = props;
  const { pipeline, stage, freight, decision } = props.item;
  const [reason, setReason] = useState(
    promotion.reason ?? t('inbox.overrideReason', { stage }),
  );
  // Polling must not accept a later edit for the user, so the first plan is
  // sent. After a failure the user knows of the edit, and the latest one is.
  const [firstPlan] = useState(decision.plan);
  const open = decision.requirements.filter(isOpen);
  const requirements = open.filter(({ id }) => gates.includes(id));
  const startText = isRollbackPromotion(promotion)
    ? 'dialog.passAndRollBack'
    : 'dialog.passAndPromote';
  const override = async () => {
    await api.overrideGates(pipeline.id, {
      stage,
      freight: freight.id,
      with: promotion.freight.filter(id => id !== freight.id),
      ...scopeOfRequest(promotion),
      gates,
      reason,
      plan: error ? decision.plan : firstPlan,
    });
    track('override', { pipelineId: pipeline.id, stage });
  };
  return (
    <div className={styles.gate}>
      <Text as="h4" variant="body-medium" weight="bold">
        {t('inbox.overrideRequested')}
      </Text>
      <RequirementList decision={{ ...decision, requirements }} />
      <TextField
        label={t('dialog.reason')}
        description={t('dialog.breakGlassWarning')}
        size="small"
        isRequired
        value={reason}
        onChange={setReason}
      />
      <ActionError error={error} title={t('panel.failed')} />
      <div className={shared.buttons}>
        <Button
          size="small"
          destructive
          isPending={busy}
          isDisabled={!reason.trim()}
          onPress={async () =>
            props.onSettled((await run(override)) ? 'override' : undefined)
          }
        >
          {t(open.length > requirements.length ? 'dialog.passOnly' : startText)}
        </Button>
        <DeclineButton
          promotion={promotion}
          onDone={() => props.onSettled('decline')}
        />
      </div>
    </div>
  );
}
