import { ReactElement } from 'react';
import AcUnitIcon from '@material-ui/icons/AcUnit';
import FlashAutoIcon from '@material-ui/icons/FlashAuto';
import LockOpenIcon from '@material-ui/icons/LockOpen';
import {
  BoardStage,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import { isOpen } from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { freezeState } from '../../model/freezeState';
import styles from './StageCard.module.css';

/**
 * Flags for freezes, overrides and automatic promotion. The panel has
 * the details.
 */
export function StageFlags(props: {
  stage: BoardStage;
  /** The versions above the flags, whose overrides count. Optional. Defaults to all. */
  freight?: string[];
  /** The requirements that the card lists. A freeze among them needs no flag. */
  listed: Requirement[];
  /** Text to show before the flags. */
  note?: string;
}) {
  const t = useTexts();
  const { stage } = props;
  const now = new Date();
  const frozen = stage.freezes.find(
    freeze =>
      freezeState(freeze, now).kind === 'open' &&
      !props.listed.some(
        each => each.id === `freeze/${freeze.name}` && isOpen(each),
      ),
  );
  const overrides = stage.overrides.filter(
    it => props.freight?.includes(it.freight) ?? true,
  );
  const flags: Array<[string, ReactElement, string?] | false | undefined> = [
    frozen && [
      t('graph.frozen', { name: frozen.title ?? frozen.name }),
      <AcUnitIcon fontSize="inherit" />,
      frozen.reason,
    ],
    overrides.length > 0 && [
      t('graph.overrides', { count: overrides.length }),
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
  return visible.length > 0 || props.note ? (
    <ul className={styles.flags}>
      {props.note && <li>{props.note}</li>}
      {visible.map(([text, icon, title]) => (
        <li key={text} title={title}>
          <span aria-hidden>{icon}</span>
          {text}
        </li>
      ))}
    </ul>
  ) : null;
}
