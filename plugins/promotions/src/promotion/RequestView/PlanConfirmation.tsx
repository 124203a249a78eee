import { useState } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import { Button } from '@backstage/ui';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { useAction } from '../../data/useAction';
import { useTexts } from '../../texts/useTexts';
import { ActionError, InFooter, Section } from '../../ui';
import { PlanChanges } from '../Decision';
import { RequestPartProps } from './props';

/** Shows how the plan of a waiting request has changed, and confirms it. */
export function PlanConfirmation(
  props: RequestPartProps & {
    promotion: Promotion;
    change: NonNullable<RequestPartProps['planChange']>;
  },
) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { busy, error, run } = useAction();
  const { pipelineId, stage, freight } = props.promotion;
  // Send the plan that the user saw first, so that the request fails if polling
  // has loaded an edited plan since. That error informs the user, so the next
  // attempt sends the latest plan.
  const [firstPlan] = useState(props.change.plan);
  const confirm = async () => {
    await run(() =>
      api.createPromotion(pipelineId, {
        stage,
        freight: freight[0],
        with: freight.slice(1),
        plan: error ? props.change.plan : firstPlan,
        request: true,
      }),
    );
    props.onChanged();
  };
  return (
    <Section title={t('run.planChange.title')} level="h3">
      <p>{t('run.planChange.help', { stage })}</p>
      <PlanChanges
        title={t('run.planChange.changes')}
        changes={props.change.changes}
      />
      <InFooter
        fields={
          <ActionError error={error} title={t('run.planChange.failed')} />
        }
      >
        {props.stage.permissions.promote && (
          <Button size="small" isPending={busy} onPress={confirm}>
            {t('run.planChange.confirm')}
          </Button>
        )}
      </InFooter>
    </Section>
  );
}
