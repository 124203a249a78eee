import { Verdict as Value } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../hooks/useTexts';
import styles from './StageCard.module.css';

/** Ready, Waiting or Blocked. Never red or green, which mean health. */
export function Verdict(props: { verdict: Value; count?: number }) {
  const t = useTexts();
  const { verdict, count } = props;
  return (
    <span className={styles.verdict} data-verdict={verdict}>
      {count !== undefined && `${count} × `}
      {t(`verdict.${verdict}`)}
    </span>
  );
}
