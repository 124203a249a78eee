import { PromotionDetails } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { CardSection, ExactTime, Hint } from '../../ui';
import { MemberRequirements } from '../Decision';
import shared from '../../ui/shared.module.css';

/** Shows the decision that was recorded with a promotion. */
export function PromotionDecision(props: { promotion: PromotionDetails }) {
  const t = useTexts();
  const { decision, startedAt } = props.promotion;
  return (
    <CardSection
      title={t(startedAt ? 'run.decision' : 'run.decisionOfRequest')}
      className={shared.tightStack}
    >
      <Hint>
        {t('history.asOf')} <ExactTime at={decision.at} />
      </Hint>
      <MemberRequirements
        knownFreight={props.promotion.freightDetails}
        decision={decision}
        historical
      />
    </CardSection>
  );
}
