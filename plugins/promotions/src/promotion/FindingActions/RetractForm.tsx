import { useApi } from '@backstage/core-plugin-api';
import { promotionsApiRef } from '../../api';
import { useTexts } from '../../texts/useTexts';
import { ReasonForm, ReasonFormProps } from '../../ui';

/** The button that retracts a version, after a confirmation. */
export function RetractForm(
  props: Pick<ReasonFormProps, 'label' | 'name' | 'isPrimary' | 'onSettled'> & {
    pipelineId: string;
    freight: string;
  },
) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { pipelineId, freight } = props;
  return (
    <ReasonForm
      {...props}
      help={t('freight.retractHelp')}
      confirm={t('freight.retract')}
      destructive
      onSubmit={reason => api.retractFreight(pipelineId, { freight, reason })}
    />
  );
}
