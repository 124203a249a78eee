import { ReactNode, useState } from 'react';
import ExpandLessIcon from '@material-ui/icons/ExpandLess';
import ExpandMoreIcon from '@material-ui/icons/ExpandMore';
import { ButtonIcon } from '@backstage/ui';
import { useTexts } from '../texts/useTexts';
import tables from './table.module.css';
import styles from './Rows.module.css';

interface Layout<T> {
  columns: Array<{ heading: string; cell(row: T): ReactNode }>;
  /** Returns what a row shows when it is expanded, if anything. */
  detailsOf?(row: T): ReactNode;
}

/** A dense table that uses its first column as row headers. */
export function Rows<T>({
  rows,
  keyOf,
  ...layout
}: Layout<T> & { rows: T[]; keyOf(row: T): string }) {
  return (
    <div className={styles.frame}>
      <table className={`${styles.table} ${tables.wholeWords}`}>
        <thead>
          <tr>
            {layout.columns.map(({ heading }) => (
              <th key={heading} scope="col">
                {heading}
              </th>
            ))}
            {layout.detailsOf && <td />}
          </tr>
        </thead>
        <tbody>
          {rows.map(row => (
            <Row key={keyOf(row)} row={row} {...layout} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Row<T>({ row, columns, detailsOf }: Layout<T> & { row: T }) {
  const t = useTexts();
  const [isOpen, setOpen] = useState(false);
  const [first, ...others] = columns;
  const details = detailsOf?.(row);
  return (
    <>
      <tr className={styles.row}>
        <th scope="row">{first.cell(row)}</th>
        {others.map(({ heading, cell }) => (
          <td key={heading} data-heading={heading}>
            {cell(row)}
          </td>
        ))}
        {detailsOf && (
          <td className={styles.toggle}>
            {details && (
              <ButtonIcon
                variant="tertiary"
                aria-label={t('changeLog.details')}
                aria-expanded={isOpen}
                icon={isOpen ? <ExpandLessIcon /> : <ExpandMoreIcon />}
                onPress={() => setOpen(!isOpen)}
              />
            )}
          </td>
        )}
      </tr>
      {isOpen && details && (
        <tr className={styles.details}>
          <td colSpan={columns.length + 1}>
            <div>{details}</div>
          </td>
        </tr>
      )}
    </>
  );
}
