import { KeyboardEvent, useId, useRef } from 'react';
import { VisuallyHidden } from '@backstage/ui';
import { useCurrentUser } from '../../data/useCurrentUser';
import { useFocusAfter } from './useFocusAfter';
import { useGraphView } from './useGraphView';
import { useTexts } from '../../texts/useTexts';
import { useZoom } from './useZoom';
import { stageBeside } from './arrowKeys';
import { mayApproveIn } from './cardApprovals';
import {
  buttonOfStage,
  focusStage,
  goToStage,
} from '../../navigation/focusStage';
import { GROUPING_THRESHOLD } from '../board/groups';
import { edgesWithinRows } from '../board/layers';
import { Edges } from './Edges';
import { GraphTools } from './GraphTools';
import { GroupCard } from './GroupCard';
import { Origins } from './Origins';
import { StageGraphProps } from './props';
import { StageCard } from './StageCard';
import { AttentionList } from './AttentionList';
import styles from './StageGraph.module.css';

/** Lays out the stages left to right, or vertically on narrow screens. */
export function StageGraph(props: StageGraphProps) {
  const { board } = props;
  const t = useTexts();
  const helpId = useId();
  const frame = useRef<HTMLDivElement>(null);
  const track = useRef<HTMLDivElement>(null);
  const view = useGraphView(board.stages);
  const me = useCurrentUser(board.stages.some(mayApproveIn)).data;
  const focusAfter = useFocusAfter();
  const { layout, groups } = view;
  const zoom = useZoom(frame, track, layout.columns.length);
  const isWrapped = zoom.perRow !== undefined;
  const mayHideCards =
    zoom.isNarrow ||
    isWrapped ||
    board.stages.length > GROUPING_THRESHOLD ||
    layout.columns.some(column => column.length > 2);
  const edges = edgesWithinRows(layout, zoom.perRow);
  const byName = new Map(board.stages.map(stage => [stage.name, stage]));

  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    const from = (event.target as HTMLElement).closest<HTMLElement>(
      '[data-stage]',
    )?.dataset.stage;
    // CSS determines when the columns are stacked vertically.
    const { flexDirection } = getComputedStyle(event.currentTarget);
    const perRow = zoom.perRow ?? (flexDirection === 'column' ? 1 : undefined);
    const to = from && stageBeside(layout.columns, from, event.key, perRow);
    const button = to && buttonOfStage(to);
    if (button) {
      event.preventDefault();
      button.focus();
    }
  };

  return (
    <section aria-label={t('graph.heading')} className={styles.section}>
      <VisuallyHidden>
        <h2>{t('graph.heading')}</h2>
      </VisuallyHidden>
      <div className={styles.tools}>
        <GraphTools view={view} zoom={zoom} />
      </div>
      {mayHideCards && (
        <AttentionList
          stages={board.stages}
          me={me}
          onSelect={name => {
            view.reveal(name);
            focusAfter(() => goToStage(name));
          }}
        />
      )}
      <Origins board={board} />
      <VisuallyHidden id={helpId}>{t('graph.help')}</VisuallyHidden>
      <div
        ref={frame}
        className={styles.graph}
        data-wrapped={isWrapped}
        role="group"
        aria-label={t('graph.heading')}
        aria-describedby={helpId}
      >
        <div style={{ height: zoom.height }}>
          <div
            ref={track}
            className={styles.track}
            data-columns={layout.columns.length}
            data-dense={view.isDense}
            style={{
              width: zoom.width,
              gridTemplateColumns: isWrapped
                ? `repeat(${zoom.perRow}, minmax(0, 1fr))`
                : undefined,
              transform: zoom.width ? `scale(${zoom.scale})` : undefined,
            }}
            // Handles key events that bubble up from the cards' buttons.
            onKeyDown={onKeyDown}
            role="presentation"
          >
            <Edges edges={edges} scale={zoom.scale} />
            {layout.columns.map(column => (
              <ul key={column[0]} className={styles.column}>
                {column.map(name => (
                  <li key={name}>
                    {groups.has(name) ? (
                      <GroupCard
                        stages={groups.get(name)!}
                        freightById={props.live.freightById}
                        selected={props.selected}
                        decisions={props.decisions}
                        onExpand={() => {
                          view.expand(name);
                          focusAfter(() => focusStage(name));
                        }}
                      />
                    ) : (
                      <StageCard
                        {...props}
                        stage={byName.get(name)!}
                        me={me}
                        isCompact={view.isDense}
                      />
                    )}
                  </li>
                ))}
              </ul>
            ))}
          </div>
        </div>
      </div>
    </section>
  );
}
