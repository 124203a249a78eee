import { ReactNode } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import { Button } from '@backstage/ui';
import { BoardCanary } from '@promotions/backstage-plugin-promotions-common';
import { canaryKey } from '@promotions/backstage-plugin-promotions-common/pages';
import { promotionsApiRef } from '../../api';
import { useAction } from '../../data/useAction';
import { isCanaryAdvised, listShownCanaries } from '../../model/canaries';
import { nameVersion } from '../../model/heldVersions';
import { useTexts } from '../../texts/useTexts';
import { ActionError, Countdown } from '../../ui';
import { usePodCount } from '../../ui/usePodCount';
import { CardPartProps } from './props';
import styles from './Canaries.module.css';
import cardStyles from './StageCard.module.css';

type Props = Pick<CardPartProps, 'board' | 'stage' | 'nameOf' | 'onChanged'>;

/** Shows how each unfinished Argo Rollout splits the traffic or the pods, with the action that it waits for. */
export function Canaries(
  props: Props & {
    /** Optional. Defaults to all. */
    limit?: number;
  },
) {
  const t = useTexts();
  const { stage, limit = Infinity } = props;
  const all = listShownCanaries(stage);
  if (all.length === 0) {
    return null;
  }
  // The counts cover the whole stage, so several Rollouts share one row.
  const hasPods =
    (stage.serving?.pods ?? []).length > 0 &&
    all.some(it => it.weight === undefined && it.version);
  return (
    <ul
      className={styles.list}
      aria-label={t('canary.list', { stage: stage.name })}
    >
      {all.slice(0, limit).map(canary => (
        <CanaryItem
          key={canaryKey(canary)}
          {...props}
          canary={canary}
          showsPods={hasPods && all.length === 1}
        />
      ))}
      {all.length > limit && (
        <li className={cardStyles.secondary}>
          {t('canary.more', { number: `${all.length - limit}` })}
        </li>
      )}
      {hasPods && all.length > 1 && (
        <li>
          <span className={cardStyles.secondary}>
            {t('canary.pods', { stage: stage.name })}
          </span>
          <Pods {...props} />
        </li>
      )}
    </ul>
  );
}

function CanaryItem(
  props: Props & { canary: BoardCanary; showsPods: boolean },
) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { busy, error, run } = useAction();
  const { board, stage, canary } = props;
  const { name = '', application, target, step, steps, state, weight } = canary;
  const hasNamesake = stage.canaries?.some(
    it =>
      it.name === name &&
      it.application !== application &&
      it.target === target,
  );
  const place = hasNamesake ? application : stage.targets.length > 1 && target;
  const title = t(place ? 'canary.nameIn' : 'canary.name', {
    name,
    place: place || '',
  });
  const action = stage.permissions.promote && !canary.blocker && canary.action;
  const act = async () => {
    await api.runCanaryAction(board.pipeline.id, stage.name, {
      application,
      target,
      step,
      state,
      rollout: name,
      action: canary.action!,
      freight: canary.freight![0],
      revision: canary.revision || undefined,
    });
  };
  return (
    <li className={cardStyles.part} aria-label={title}>
      <div className={`${styles.row} ${cardStyles.secondary}`}>
        <span>{title}</span>
        {step && (
          <span>
            {t('canary.step', { step: `${step}`, steps: `${steps}` })}
          </span>
        )}
      </div>
      {weight !== undefined && (
        <div
          className={styles.bar}
          role="meter"
          aria-label={t('canary.traffic', { name })}
          aria-valuenow={weight}
        >
          <div style={{ width: `${weight}%` }} />
        </div>
      )}
      {props.showsPods ? <Pods {...props} /> : <Traffic canary={canary} />}
      <div className={styles.row}>
        <State canary={canary} />
        {action && (
          <Button
            size="small"
            variant={isCanaryAdvised(stage) ? 'primary' : 'secondary'}
            aria-label={t('canary.actionOn', {
              action: t(`canary.action.${action}`),
              name: title,
            })}
            isPending={busy}
            onPress={() => run(act).then(props.onChanged)}
          >
            {t(`canary.action.${action}`)}
          </Button>
        )}
      </div>
      <ActionError error={error} title={t('stageCard.actionFailed')} />
    </li>
  );
}

/** Without a traffic router, it names the versions without a percentage. */
function Traffic({ canary }: { canary: BoardCanary }) {
  const t = useTexts();
  const { weight, stableWeight } = canary;
  const format = (percent: number) =>
    t('canary.share', { percent: `${Number(percent.toFixed(1))}` });
  return (
    <div className={styles.row}>
      <Share name={canary.version ?? t('canary.changed')}>
        {weight !== undefined && format(weight)}
      </Share>
      <Share name={canary.stableVersion ?? t('canary.previous')}>
        {weight !== undefined && format(stableWeight ?? 100 - weight)}
      </Share>
    </div>
  );
}

/** Lists the new version first, like the traffic. */
function Pods({ stage, nameOf }: Props) {
  const countPods = usePodCount();
  const isInHeadline = ({ freight = '' }) =>
    Number(stage.serving?.freight.includes(freight));
  const pods = [...(stage.serving?.pods ?? [])].sort(
    (a, b) => isInHeadline(a) - isInHeadline(b),
  );
  return (
    <div className={styles.row}>
      {pods.map(it => (
        <Share key={it.freight ?? it.value} name={nameVersion(it, nameOf)}>
          {countPods(it)}
        </Share>
      ))}
    </div>
  );
}

function Share({ name, children }: { name: string; children: ReactNode }) {
  return (
    <span className={`${styles.share} ${cardStyles.secondary}`}>
      <span className={cardStyles.headingVersion}>{name}</span> {children}
    </span>
  );
}

/** Renders nothing for an abort, because its finding shows the cause. */
function State({ canary: { state, until } }: { canary: BoardCanary }) {
  const t = useTexts();
  switch (state) {
    case 'analyzing':
    case 'timed':
    case 'paused':
    case 'inconclusive':
      return (
        <span className={cardStyles.secondary}>
          {t(`canary.state.${state}`)} {until && <Countdown at={until} />}
        </span>
      );
    default:
      return null;
  }
}
