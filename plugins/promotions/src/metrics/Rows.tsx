import { ReactNode } from 'react';
import { Card, CardBody } from '@backstage/ui';
import { TableHead } from '../ui';
import tables from '../ui/table.module.css';
import styles from './Delivery.module.css';

/** A table that uses its first column as row headers. */
export function Rows<T>(props: {
  rows: T[];
  keyOf(row: T): string;
  columns: Array<{ heading: string; cell(row: T): ReactNode }>;
}) {
  const [first, ...others] = props.columns;
  return (
    <Card>
      <CardBody>
        <div className={styles.tableFrame}>
          <table className={`${styles.table} ${tables.wholeWords}`}>
            <TableHead headings={props.columns.map(({ heading }) => heading)} />
            <tbody>
              {props.rows.map(row => (
                <tr key={props.keyOf(row)}>
                  <th scope="row">{first.cell(row)}</th>
                  {others.map(({ heading, cell }) => (
                    <td key={heading} data-heading={heading}>
                      {cell(row)}
                    </td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      </CardBody>
    </Card>
  );
}
