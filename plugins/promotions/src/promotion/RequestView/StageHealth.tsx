import {
  findingsOf,
  isAtRest,
  isProblem,
  withoutBackticks,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { hasKind } from '../../model/findings';
import { findBadgeTone, isSettledAndHealthy } from '../../model/serving';
import { conditionResult, isHealthCheck } from '../../model/tones';
import { Section, Sentence, StatusBadge, useVersionIn } from '../../ui';
import { useFindingLabel, useFindingSentence } from '../../ui/useFindingTexts';
import { RequestPartProps } from './props';
import shared from '../../ui/shared.module.css';

/** Shows the stage's running version and its problems, except those of requests. */
export function StageHealth(props: RequestPartProps) {
  const { stage, freightById, promotion } = props;
  const label = useFindingLabel();
  const t = useTexts();
  const sentenceOf = useFindingSentence(
    stage,
    useVersionIn(stage, freightById),
  );
  const findings = findingsOf(stage).filter(
    it =>
      !stage.queue.some(({ id }) => id === it.promotionId) &&
      !hasKind(it, 'needsApproval', 'requestRejected', 'requestUnattainable'),
  );
  const main = findings.filter(it => isAtRest(it) || isProblem(it));
  const checks = stage.conditions.filter(it => isHealthCheck(stage, it));
  const isHealthy =
    checks.length > 0 &&
    checks.every(it => conditionResult(stage, it).tone === 'success');
  return (
    <Section title={t('request.health', { stage: stage.name })} level="h3">
      <div className={shared.row}>
        {isHealthy && (
          <StatusBadge
            tone={isSettledAndHealthy(stage) ? 'success' : 'neutral'}
            plain
          >
            {t('stageCard.healthy')}
          </StatusBadge>
        )}
        {(main.length > 0 ? main : findings.slice(0, 1)).map((it, index) => (
          <StatusBadge key={index} tone={findBadgeTone(stage, it)} plain>
            {/* A rollback's reason is prefilled with this sentence, so avoid repeating it. */}
            {promotion?.reason?.includes(withoutBackticks(sentenceOf(it))) ? (
              label(it)
            ) : (
              <Sentence text={sentenceOf(it)} />
            )}
          </StatusBadge>
        ))}
      </div>
    </Section>
  );
}
