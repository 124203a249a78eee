import { Select } from '@backstage/ui';
import { TrainPlanRow } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../texts/useTexts';
import { Rows } from '../ui';
import { MemberChanges } from './MemberChanges';
import { RowHeading, RowStatus, useRowName } from './planColumns';
import { TrainDraft } from './useTrainDraft';
import { VersionChange, VersionSelects } from './versions';
import styles from './trains.module.css';

const INCLUDED: Array<TrainPlanRow['status']> = [
  'member',
  'needsChoice',
  'refused',
];

/** The members of a new train, in which the user can change versions and waves. */
export function PlanRows({
  rows,
  draft,
}: {
  rows: TrainPlanRow[];
  draft: TrainDraft;
}) {
  const t = useTexts();
  const nameOf = useRowName();
  const lastWave = Math.max(0, ...rows.map(it => it.wave ?? 0));
  const waves = Array.from({ length: lastWave + 1 }, (_, index) =>
    String(index + 1),
  );
  const heading = (row: TrainPlanRow) => {
    const isOptional =
      INCLUDED.includes(row.status) || row.status === 'leftOut';
    return (
      <RowHeading
        row={row}
        isIncluded={isOptional && !draft.choices[row.id]?.leaveOut}
        isDisabled={!isOptional}
        onChange={isIncluded => draft.choose(row, { leaveOut: !isIncluded })}
      />
    );
  };
  const version = (row: TrainPlanRow) => {
    const { choices = [], freight, status } = row;
    const all = [
      ...freight.filter(({ id }) => !choices.some(it => it.id === id)),
      ...choices,
    ];
    // An empty field makes the user select a version that has a warning.
    const defaults = status === 'needsChoice' ? [] : freight.map(it => it.id);
    const isChangeable =
      status !== 'leftOut' &&
      (all.length > freight.length ||
        (status === 'needsChoice' && all.length > 0));
    return (
      <VersionChange {...row}>
        {isChangeable ? (
          <VersionSelects
            name={nameOf(row)}
            choices={all}
            selected={draft.choices[row.id]?.freight ?? defaults}
            onChange={ids => draft.choose(row, { freight: ids })}
          />
        ) : undefined}
      </VersionChange>
    );
  };
  const wave = (row: TrainPlanRow) =>
    row.wave && (
      <Select
        className={styles.waveSelect}
        size="small"
        aria-label={t('train.compose.waveOf', { name: nameOf(row) })}
        value={String(row.wave)}
        onChange={value => draft.move(row, Number(value))}
        options={waves.map(value => ({ value, label: value }))}
      />
    );
  return (
    <Rows
      rows={rows}
      keyOf={row => row.id}
      columns={[
        { heading: t('train.compose.component'), cell: heading },
        { heading: t('train.compose.version'), cell: version },
        { heading: t('train.compose.wave'), cell: wave },
        {
          heading: t('train.compose.status'),
          cell: row => <RowStatus row={row} />,
        },
      ]}
      detailsOf={row =>
        row.stage &&
        row.freight.length > 0 &&
        INCLUDED.includes(row.status) && (
          <MemberChanges
            member={{ ...row, stage: row.stage }}
            hasStarted={false}
          />
        )
      }
    />
  );
}
