import { Decision } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../hooks/useTexts';
import { Countdown, Hint } from '../common';

/**
 * Shows when the freight becomes eligible and when the decision next changes.
 */
export function DecisionTimes(props: { decision: Decision }) {
  const t = useTexts();
  const { eligibleAt, nextChangeAt } = props.decision;
  return (
    <>
      {eligibleAt && (
        <Hint>
          {t('decisionTimes.eligibleAt')} <Countdown at={eligibleAt} />.
        </Hint>
      )}
      {nextChangeAt && nextChangeAt !== eligibleAt && (
        <Hint>
          {t('decisionTimes.nextChange')} <Countdown at={nextChangeAt} />.
        </Hint>
      )}
    </>
  );
}
