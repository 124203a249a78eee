import {
  findingsOf,
  isAtRest,
  isProblem,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { useTexts } from '../../texts/useTexts';
import { hasKind } from '../../model/findings';
import { conditionResult, isHealthCheck } from '../../model/tones';
import { Section, Sentence, StatusBadge, useVersionIn } from '../../ui';
import { useFindingSentence } from '../../ui/useFindingTexts';
import { RequestPartProps } from './props';
import shared from '../../ui/shared.module.css';

/** Shows the stage's running version and its problems, except those of requests. */
export function StageHealth({ stage, freightById }: RequestPartProps) {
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
          <StatusBadge tone="success" plain>
            {t('stageCard.healthy')}
          </StatusBadge>
        )}
        {(main.length > 0 ? main : findings.slice(0, 1)).map((it, index) => (
          <StatusBadge key={index} tone={it.tone} plain>
            <Sentence text={sentenceOf(it)} />
          </StatusBadge>
        ))}
      </div>
    </Section>
  );
}
