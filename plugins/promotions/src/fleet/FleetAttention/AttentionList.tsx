import { ReactNode, useState } from 'react';
import { Button } from '@backstage/ui';
import { inboxKey } from '../../promotion/ApprovalsPage/inbox';
import { useTexts } from '../../texts/useTexts';
import { Section } from '../../ui';
import { Entry } from './entries';
import { ApprovalLine, FindingLine } from './lines';
import styles from './FleetAttention.module.css';

/** Lists the first entries, and all of them on request. */
export function AttentionList(props: {
  title: string;
  level?: 'h2' | 'h3';
  entries: Entry[];
  /** Whether there are more entries than were loaded. */
  more: boolean | undefined;
  /** Shown if there are no entries. */
  empty: ReactNode;
  maxLines?: number;
  /** Shown beside the title. */
  aside?: ReactNode;
  children?: ReactNode;
}) {
  const t = useTexts();
  const { maxLines = 5 } = props;
  const [showsAll, setShowsAll] = useState(false);
  const { entries } = props;
  return (
    <Section
      title={props.title}
      level={props.level}
      note={entries.length > 0 && `${entries.length}${props.more ? '+' : ''}`}
      actions={
        <>
          {props.aside}
          {entries.length > maxLines && (
            <Button
              variant="tertiary"
              className={styles.toggle}
              aria-expanded={showsAll}
              onPress={() => setShowsAll(!showsAll)}
            >
              {t(`fleetAttention.${showsAll ? 'showFewer' : 'viewAll'}`)}
            </Button>
          )}
        </>
      }
    >
      {entries.length === 0 ? (
        props.empty
      ) : (
        <ul className={styles.list}>
          {(showsAll ? entries : entries.slice(0, maxLines)).map(entry =>
            'approval' in entry ? (
              <ApprovalLine
                key={inboxKey(entry.approval)}
                item={entry.approval}
              />
            ) : (
              <FindingLine
                key={`${entry.row.pipelineId} ${entry.stage}`}
                {...entry}
              />
            ),
          )}
        </ul>
      )}
      {props.children}
    </Section>
  );
}
