import { useRouteRef } from '@backstage/frontend-plugin-api';
import { Link } from '@backstage/ui';
import AcUnitIcon from '@material-ui/icons/AcUnit';
import { StagesInState } from './useStagesInState';
import { useTexts } from '../../texts/useTexts';
import { MATRIX_HASH } from '../MatrixPage/query';
import { rootRouteRef } from '../../routes';
import { ExactTime } from '../../ui';
import { useShortList } from '../../ui/useShortList';
import styles from './FleetAttention.module.css';

const MAX_NAMES = 3;

/** One neutral line for all active freezes, however many stages they cover. */
export function FreezeLine({ items, more }: StagesInState) {
  const t = useTexts();
  const root = useRouteRef(rootRouteRef);
  const short = useShortList(MAX_NAMES);
  const all = items.flatMap(({ stage }) => stage?.freeze ?? []);
  if (all.length === 0) {
    return null;
  }
  const name = short([...new Set(all.map(({ title }) => title))]);
  const [{ until }] = all;
  return (
    <p className={styles.freeze}>
      <AcUnitIcon fontSize="inherit" />
      <span>
        {until && all.every(it => it.until === until)
          ? t('fleetAttention.freezeUntil', {
              name,
              time: <ExactTime at={until} />,
            })
          : t('fleetAttention.freeze', { name })}
      </span>
      <Link
        href={root && `${root()}?state=frozen${MATRIX_HASH}`}
        variant="body-small"
      >
        {more
          ? t('fleetAttention.moreFrozenStages', { number: String(all.length) })
          : t('fleetAttention.frozenStages', { count: all.length })}
      </Link>
    </p>
  );
}
