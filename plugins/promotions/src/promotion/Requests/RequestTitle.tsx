import { useEntityPresentation } from '@backstage/plugin-catalog-react';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { isRollbackPromotion } from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';

/** Names the component, the versions and the stage of a request. */
export function RequestTitle(props: {
  entityRef: string;
  /** Display name of the versions. */
  freight: string;
  stage: string;
  promotion: Promotion | undefined;
}) {
  const t = useTexts();
  const { freight, stage } = props;
  const component = useEntityPresentation(props.entityRef).primaryTitle;
  return (
    <>
      {isRollbackPromotion(props.promotion)
        ? t('inbox.rollbackHeading', { component, freight, stage })
        : t('inbox.heading', { freight: `${component} ${freight}`, stage })}
    </>
  );
}
