import { ReactNode, useEffect, useState } from 'react';
import { SearchField, Select } from '@backstage/ui';
import {
  apiLimits,
  MatrixQuery,
  STAGE_STATUSES,
} from '@promotions/backstage-plugin-promotions-common';
import { useQueryParams } from '../../navigation/useQueryParams';
import { useTexts } from '../../texts/useTexts';
import { DERIVED_STATES, ORDERS, OWN_FILTERS } from './query';
import { FleetFilters } from '../../ui/FleetFilters';
import styles from './MatrixPage.module.css';

const DEBOUNCE_MS = 200;

export function MatrixFilters({
  state = [],
  ...props
}: Pick<MatrixQuery, 'state'> & { settings: ReactNode; children: ReactNode }) {
  const t = useTexts();
  const options = [
    ...DERIVED_STATES.map(id => ({ id, label: t(`matrix.states.${id}`) })),
    ...STAGE_STATUSES.map(id => ({
      id,
      label: t(
        id === 'drifted' ? 'matrix.states.drifted' : `stageStatus.${id}`,
      ),
    })),
  ];
  return (
    <FleetFilters
      {...props}
      search={<NameSearch />}
      menus={[
        { param: 'state', label: t('matrix.state'), options, value: state },
      ]}
      alsoClears={OWN_FILTERS}
    />
  );
}

function NameSearch() {
  const t = useTexts();
  const [params, change] = useQueryParams();
  const name = params.get('name') ?? '';
  const [typed, setTyped] = useState<string>();
  if (typed === name) {
    setTyped(undefined);
  }
  useEffect(() => {
    if (typed === undefined) {
      return undefined;
    }
    const timer = setTimeout(() => change({ name: typed }), DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [typed, change]);
  return (
    <SearchField
      className={styles.search}
      aria-label={t('matrix.find')}
      placeholder={t('matrix.find')}
      maxLength={apiLimits.reference}
      value={typed ?? name}
      onChange={setTyped}
    />
  );
}

export function Grouping(props: Pick<MatrixQuery, 'order'>) {
  const t = useTexts();
  const [, change] = useQueryParams();
  return (
    <Select
      className={styles.grouping}
      aria-label={t('matrix.grouping')}
      value={props.order ?? 'name'}
      onChange={order => change({ group: order !== 'name' && String(order) })}
      options={ORDERS.map(value => ({
        value,
        label: t(`matrix.order.${value}`),
      }))}
    />
  );
}
