import { ReactElement } from 'react';
import AcUnitIcon from '@material-ui/icons/AcUnit';
import FlashAutoIcon from '@material-ui/icons/FlashAuto';
import LockOpenIcon from '@material-ui/icons/LockOpen';
import PauseCircleOutlineIcon from '@material-ui/icons/PauseCircleOutline';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../hooks/useTexts';
import { freezeState } from '../../lib/freezeState';
import styles from './StageCard.module.css';

/**
 * Flags for freezes, holds, overrides and automatic promotion. The panel has
 * the details.
 */
export function StageFlags(props: { stage: BoardStage }) {
  const t = useTexts();
  const { stage } = props;
  const now = new Date();
  const frozen = stage.freezes.find(
    freeze => freezeState(freeze, now).kind === 'open',
  );
  const flags: Array<[string, ReactElement, string?] | false | undefined> = [
    frozen && [
      t('graph.frozen', { name: frozen.name }),
      <AcUnitIcon fontSize="inherit" />,
      frozen.reason,
    ],
    stage.holds.length > 0 && [
      t('graph.hold'),
      <PauseCircleOutlineIcon fontSize="inherit" />,
      stage.holds[0].reason,
    ],
    stage.overrides.length > 0 && [
      t('graph.overrides', { count: stage.overrides.length }),
      <LockOpenIcon fontSize="inherit" />,
    ],
    stage.autoPromotion.enabled &&
      stage.holds.length === 0 && [
        t('graph.auto.on'),
        <FlashAutoIcon fontSize="inherit" />,
        stage.autoPromotion.message,
      ],
  ];
  const visible = flags.filter(flag => Array.isArray(flag));
  return visible.length > 0 ? (
    <ul className={styles.flags}>
      {visible.map(([text, icon, title]) => (
        <li key={text} title={title}>
          <span aria-hidden>{icon}</span>
          {text}
        </li>
      ))}
    </ul>
  ) : null;
}
