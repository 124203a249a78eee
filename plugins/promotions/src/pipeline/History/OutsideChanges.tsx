import {
  BoardStage,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  ENGINE_ACTOR,
  outsideChangeMessage,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { heldText } from '../../model/heldVersions';
import { useVersion } from '../../ui';
import { EventEntry } from './EventEntry';
import styles from './History.module.css';

/** Lists the outside changes that are later than the last release of a stage. */
export function OutsideChanges(props: {
  stages: BoardStage[];
  freightById: ReadonlyMap<string, Freight>;
}) {
  const version = useVersion();
  const { stages, freightById } = props;
  const nameOf = (id: string) => version(freightById.get(id), id);
  const entries = stages
    .flatMap(({ desired = [] }) => desired)
    .flatMap(({ change, ...state }, index) =>
      change && state.error === undefined
        ? {
            id: String(index),
            at: change.committedAt,
            kind: 'stage.changedOutside' as const,
            actor: ENGINE_ACTOR,
            message: outsideChangeMessage(
              state,
              change,
              heldText(state, nameOf),
            ),
            data: { ...state, ...change, value: heldText(state, nameOf) },
          }
        : [],
    );
  return entries.length === 0 ? null : (
    <ol className={styles.list}>
      {entries.map(entry => (
        <EventEntry
          key={entry.id}
          entry={entry}
          showStage={false}
          freightById={freightById}
        />
      ))}
    </ol>
  );
}
