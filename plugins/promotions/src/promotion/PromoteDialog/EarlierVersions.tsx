import { Radio, RadioGroup } from '@backstage/ui';
import { listDepartures } from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { RelativeTime, useVersion } from '../../ui';
import { DraftDialogProps } from './props';
import styles from './PromoteDialog.module.css';

/**
 * Offers the versions that a stage can return to, and says how each version
 * left the stage.
 */
export function EarlierVersions(
  props: Pick<DraftDialogProps, 'stage' | 'freight' | 'freightById'> & {
    busy: boolean;
    onFreight(id: string): void;
  },
) {
  const t = useTexts();
  const version = useVersion();
  const { stage, freight, freightById } = props;
  const departures = listDepartures(
    stage,
    [...freightById.values()].filter(({ origin }) => origin === freight.origin),
  );
  const all = departures.map(it => it.freight);
  return departures.length > 0 ? (
    <RadioGroup
      label={t('dialog.earlierVersions')}
      value={freight.id}
      isDisabled={props.busy}
      onChange={props.onFreight}
    >
      {departures.map(({ freight: item, state, leftAt, detail }) => (
        <Radio key={item.id} value={item.id}>
          <span className={styles.departure}>
            <strong>{version(item, item.id, all)}</strong>{' '}
            {t(`dialog.left.${state}`)} <RelativeTime at={leftAt} />
            {detail && <span className={styles.departureDetail}>{detail}</span>}
          </span>
        </Radio>
      ))}
    </RadioGroup>
  ) : null;
}
