import { useFleetFilter } from '../../hooks/useFleetFilter';
import { useTexts } from '../../hooks/useTexts';
import { daysOf, Range, RANGES } from '../../lib/deliveryRange';
import { DateTimeField } from '../common';
import { FleetFilters } from '../FleetFilters';
import { Choice } from './Choice';
import { STAGES, useView } from './useView';
import styles from './Delivery.module.css';

const NO_DAYS = { first: undefined, last: undefined };

/** Filters for the deployments that the metrics include. */
export function Controls(props: { range: Range }) {
  const t = useTexts();
  const [fleet] = useFleetFilter();
  const [view, change] = useView();
  return (
    <>
      <FleetFilters>
        {!fleet.environment && (
          <Choice
            label={t('delivery.stagesLabel')}
            values={STAGES}
            value={view.stages}
            textOf={stages => t(`delivery.stages.${stages}`)}
            onChange={stages => change({ stages })}
          />
        )}
        <Choice
          label={t('delivery.rangeLabel')}
          values={RANGES}
          value={view.range}
          textOf={range => t(`delivery.range.${range}`)}
          onChange={range =>
            change({
              range,
              period: undefined,
              ...(range === 'custom' ? daysOf(props.range) : NO_DAYS),
            })
          }
        />
      </FleetFilters>
      {view.range === 'custom' && (
        <div className={styles.days}>
          {(['first', 'last'] as const).map(end => (
            <DateTimeField
              key={end}
              type="date"
              label={t(`delivery.${end}`)}
              value={view[end] ?? ''}
              onChange={day => change({ [end]: day })}
            />
          ))}
        </div>
      )}
    </>
  );
}
