import { Link } from '@backstage/ui';
import { TrainName } from '@promotions/backstage-plugin-promotions-common';
import { useComponentName } from '../../data/useComponentName';
import { useTrain } from '../../data/useTrain';
import { useTrainHref } from '../../navigation/useTrainHref';
import { useTexts } from '../../texts/useTexts';
import { StatusBadge } from '../../ui';
import styles from './StageCard.module.css';

const MAX_NAMED = 3;

/** Links to the train that the stage is in, and names the other members that it waits for. */
export function TrainLine({
  train: { id, title },
  pipelineId,
}: {
  train: TrainName;
  pipelineId: string;
}) {
  const t = useTexts();
  const componentName = useComponentName();
  const hrefOf = useTrainHref();
  const {
    members = [],
    waitsFor = [],
    state,
    isPartlyReleased,
    undoOf,
  } = useTrain(id).data ?? {};
  const awaited = members.filter(it => waitsFor.includes(it.id));
  const others = awaited.some(it => it.pipeline.id === pipelineId)
    ? []
    : awaited.map(it => componentName(it.pipeline));
  const names = [
    ...others.slice(0, MAX_NAMED),
    ...(others.length > MAX_NAMED ? ['…'] : []),
  ].join(', ');
  const cause = state === 'stopped' ? 'stopped' : 'waiting';
  return (
    <p className={styles.secondary}>
      {names ? t(`train.card.${cause}`, { names }) : t('train.card.in')}{' '}
      <Link href={hrefOf(id)} variant="body-small">
        {title}
      </Link>{' '}
      {isPartlyReleased && !undoOf && (
        <StatusBadge plain tone="warning">
          {t('train.state.partly')}
        </StatusBadge>
      )}
    </p>
  );
}
