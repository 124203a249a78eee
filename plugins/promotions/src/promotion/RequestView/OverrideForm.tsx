import { ReactNode, useState } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import { Button, TextField } from '@backstage/ui';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import {
  isOpen,
  isRollbackPromotion,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { promotionsApiRef } from '../../api';
import { useAction } from '../../data/useAction';
import { useActionAnalytics } from '../../data/useActionAnalytics';
import { useLastingError } from '../../data/useLastingError';
import { useTexts } from '../../texts/useTexts';
import { jointPlan, jointRequirements } from '../../model/freightSets';
import { scopeOfRequest } from '../../model/overrides';
import { ActionError, InFooter, Section } from '../../ui';
import { requirementTitle } from '../Decision/requirementName';
import { RequestPartProps } from './props';

/** Grants the override that a pending promotion requests. */
export function OverrideForm(
  props: RequestPartProps & { promotion: Promotion; children: ReactNode },
) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const track = useActionAnalytics();
  const { busy, error, run } = useAction();
  useLastingError(error);
  const { pipelineId, promotion, decision, onChanged } = props;
  const { stage } = promotion;
  const [freight, ...others] = promotion.freight;
  const gates = promotion.request?.requirements ?? [];
  const [typed, setTyped] = useState('');
  const reason =
    typed.trim() || promotion.reason || t('inbox.overrideReason', { stage });
  // Send the plan that the user saw first, so that the request fails if polling
  // has loaded an edited plan since. That error informs the user, so the next
  // attempt sends the latest plan.
  const [firstPlan] = useState(jointPlan(decision));
  const open = jointRequirements(decision).filter(isOpen);
  const requirements = open.filter(({ id }) => gates.includes(id));
  const startText = isRollbackPromotion(promotion)
    ? 'dialog.passAndRollBack'
    : 'dialog.passAndPromote';
  const override = async () => {
    await api.overrideGates(pipelineId, {
      stage,
      freight,
      with: others,
      ...scopeOfRequest(promotion),
      gates,
      reason,
      plan: error ? jointPlan(decision) : firstPlan,
    });
    track('override', { pipelineId, stage });
  };
  return (
    <InFooter
      fields={
        <Section
          title={t('inbox.overrideRequested')}
          note={requirements.map(it => requirementTitle(t, it)).join(', ')}
          level="h3"
        >
          <TextField
            label={t('dialog.reason')}
            description={t('request.overrideHelp')}
            size="small"
            placeholder={t('request.sameReason')}
            value={typed}
            onChange={setTyped}
          />
          <ActionError error={error} title={t('panel.failed')} />
        </Section>
      }
    >
      {props.children}
      <Button
        size="small"
        destructive
        isPending={busy}
        onPress={() => run(override).then(onChanged)}
      >
        {t(open.length > requirements.length ? 'dialog.passOnly' : startText)}
      </Button>
    </InFooter>
  );
}
