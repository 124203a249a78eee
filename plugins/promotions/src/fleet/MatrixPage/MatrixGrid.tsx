import {
  CSSProperties,
  useEffect,
  useId,
  useMemo,
  useRef,
  useState,
} from 'react';
import { EntityDisplayName } from '@backstage/plugin-catalog-react';
import { Checkbox } from '@backstage/ui';
import {
  MatrixQuery,
  MatrixRow,
} from '@promotions/backstage-plugin-promotions-common';
import useMediaQuery from '@material-ui/core/useMediaQuery';
import { useOffsetTop } from './useOffsetTop';
import { useGridFocus } from './useGridFocus';
import { useTexts } from '../../texts/useTexts';
import { useViewport } from '../../ui/useViewport';
import { finalColumn, GridColumn } from './columns';
import {
  columnsIn,
  edgesOf,
  MAX_DENSE_COLUMNS,
  NAME_HEIGHT,
  WIDE,
} from './layout';
import { RowRange } from './pages';
import { linesOf } from './rows';
import { visibleRange } from '../../ui/visibleRange';
import { PipelineCells } from './PipelineCells';
import styles from './MatrixPage.module.css';

const OVERSCAN = 5;

/** Root font size in pixels. Row heights scale with it. */
const fontSize = () =>
  parseFloat(getComputedStyle(document.documentElement).fontSize) || 16;

/** Virtualized grid that renders the visible rows and the focused row. */
export function MatrixGrid(props: {
  matrix: {
    rows: MatrixRow[];
    columns: GridColumn[];
    order: MatrixQuery['order'];
    more: boolean;
  };
  /** Whether the rows still belong to the previous filter. */
  isBusy: boolean;
  isPhone: boolean;
  selected: ReadonlyMap<string, unknown>;
  onSelect(rows: MatrixRow[], isSelected: boolean): void;
  onPromote(target: { row: MatrixRow; stage: string }): void;
  onSelectAll(isSelected: boolean): void;
  onVisibleRangeChange(range: RowRange): void;
}) {
  const { selected, onVisibleRangeChange, isBusy, isPhone } = props;
  const { rows, columns, order, more } = props.matrix;
  const onSelect = isBusy ? () => {} : props.onSelect;
  const t = useTexts();
  const keysId = useId();
  const grid = useRef<HTMLDivElement>(null);
  const [rem] = useState(fontSize);
  const lines = useMemo(() => linesOf(rows, order), [rows, order]);
  const pinned = useMemo(() => finalColumn(rows, columns), [rows, columns]);
  const viewport = useViewport(grid, 'down');
  const isDense =
    useMediaQuery(WIDE, { noSsr: true }) && columns.length <= MAX_DENSE_COLUMNS;
  const top = useOffsetTop(grid);
  const edges = useMemo(
    () => edgesOf(lines, columns, rem, { isPhone, isDense }),
    [lines, columns, rem, isPhone, isDense],
  );
  const { start, end } = visibleRange({
    viewport,
    edgeOf: lineIndex => edges[lineIndex],
    count: lines.length,
    overscan: OVERSCAN,
  });
  const first = lines.at(start)?.index ?? 0;
  const last = lines[end - 1].index;
  useEffect(
    () => onVisibleRangeChange({ start: first, end: last + 1 }),
    [onVisibleRangeChange, first, last],
  );
  const width = columns.length + 2;
  const focus = useGridFocus({
    grid,
    rows,
    widthOf: row => columnsIn(row, columns, isPhone).length + 2,
    // Toolbars cover the bottom of a phone screen.
    block: isPhone ? 'center' : 'nearest',
    onToggle: row => onSelect([row], !selected.has(row.pipelineId)),
    onSelectRange: swept => onSelect(swept, true),
  });
  const hasAll =
    rows.every(row => selected.has(row.pipelineId)) &&
    (!more || selected.size > rows.length);

  function renderLine(lineIndex: number) {
    const { row, index, heading } = lines[lineIndex];
    const placed = {
      'aria-rowindex': lineIndex + 2,
      style: {
        top: edges[lineIndex],
        height: edges[lineIndex + 1] - edges[lineIndex],
      },
    };
    if (heading) {
      const group = row[heading];
      return (
        <div
          role="row"
          key={`above ${row.pipelineId}`}
          className={styles.group}
          {...placed}
        >
          <div role="rowheader" aria-colspan={width}>
            {group ? (
              <EntityDisplayName
                entityRef={group}
                defaultKind={heading === 'owner' ? 'group' : 'system'}
                disableTooltip
              />
            ) : (
              t(`matrix.without.${heading}`)
            )}
          </div>
        </div>
      );
    }
    const isSelected = selected.has(row.pipelineId);
    return (
      <div
        role="row"
        key={row.pipelineId}
        className={styles.row}
        data-row={index}
        aria-selected={isSelected}
        {...placed}
      >
        <PipelineCells
          row={row}
          columns={columns}
          pinned={pinned}
          isPhone={isPhone}
          tabStop={index === focus.row ? focus.column : undefined}
          isSelected={isSelected}
          onSelect={onSelect}
          onPromote={props.onPromote}
        />
      </div>
    );
  }

  return (
    <>
      <div
        ref={grid}
        role="grid"
        className={styles.grid}
        data-phone={isPhone}
        data-dense={isDense}
        style={
          {
            '--top': `${top}px`,
            '--columns': columns.length,
            '--name-height': `${NAME_HEIGHT}rem`,
          } as CSSProperties
        }
        aria-label={t('matrix.title')}
        aria-describedby={keysId}
        aria-rowcount={more ? -1 : lines.length + 1}
        aria-multiselectable
        aria-busy={isBusy}
      >
        <div role="row" aria-rowindex={1} className={styles.head}>
          <div role="gridcell" className={styles.check}>
            <Checkbox
              aria-label={t('matrix.selectAll')}
              isSelected={hasAll}
              isIndeterminate={!hasAll && selected.size > 0}
              onChange={props.onSelectAll}
            />
          </div>
          <div role="columnheader" className={styles.name}>
            {t('matrix.component')}
          </div>
          {!isPhone &&
            columns.map(column => (
              <div
                role="columnheader"
                key={column.name}
                className={styles.cell}
                data-folded={Boolean(column.folded)}
                data-pinned={column.name === pinned}
                title={(column.folded ?? [column])
                  .map(({ name, title = name }) => title)
                  .join(', ')}
              >
                <span>{column.title ?? column.name}</span>
              </div>
            ))}
        </div>
        <div
          role="rowgroup"
          className={styles.rows}
          style={{ height: edges[lines.length] }}
          {...focus.handlers}
        >
          {lines.flatMap(({ index }, lineIndex) =>
            (lineIndex >= start && lineIndex < end) || index === focus.row
              ? renderLine(lineIndex)
              : [],
          )}
        </div>
      </div>
      <p id={keysId} hidden>
        {t('matrix.keys')}
      </p>
    </>
  );
}
