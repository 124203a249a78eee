import { Alert, Button, ButtonLink } from '@backstage/ui';
import { CreatePromotionResponse } from '@promotions/backstage-plugin-promotions-common';
import { useRunHref } from '../../hooks/useRunHref';
import { useTexts } from '../../hooks/useTexts';

/** That a promotion was started or requested, or gates were passed over. */
export function Promoted(props: {
  /** Absent where gates were passed over, and nothing was promoted. */
  response: CreatePromotionResponse | undefined;
  /** What kept it waiting was overridden, whoever had asked for it. */
  isHelped?: boolean;
  stage: string;
  freight: string;
  onDismiss(): void;
}) {
  const t = useTexts();
  const runHref = useRunHref();
  const { response, stage, freight } = props;
  const existing = response?.outcome === 'existing' && !props.isHelped;
  const href = response?.promotion && runHref(response.promotion.id);
  return (
    <Alert
      role="status"
      status={existing ? 'info' : 'success'}
      icon
      title={t(`tab.${textOf(response, existing)}`, {
        freight,
        stage,
      })}
      customActions={
        <>
          {href && (
            <ButtonLink size="small" variant="secondary" href={href}>
              {t('tab.followRun')}
            </ButtonLink>
          )}
          <Button size="small" variant="tertiary" onPress={props.onDismiss}>
            {t('tab.dismiss')}
          </Button>
        </>
      }
    />
  );
}

/** It had been done before the person asked. */
export function cameTooLate(response: CreatePromotionResponse | undefined) {
  return (
    response?.outcome === 'existing' &&
    response.promotion?.phase === 'Succeeded'
  );
}

function textOf(
  response: CreatePromotionResponse | undefined,
  existing: boolean,
) {
  if (cameTooLate(response)) {
    return 'promotedBefore';
  }
  if (existing) {
    return 'promotedExisting';
  }
  if (!response) {
    return 'passedOver';
  }
  // One that has to wait says so by its decision.
  return response.decision.verdict === 'Waiting' ? 'requested' : 'promoted';
}
