import { Fragment, memo, useEffect, useLayoutEffect, useRef } from 'react';
import { VisuallyHidden } from '@backstage/ui';
import { LogLine } from '@promotions/backstage-plugin-promotions-common';
import { useLanguage } from '../../texts/useLanguage';
import { useTexts } from '../../texts/useTexts';
import { LogMatch } from './logs';
import shared from '../../ui/shared.module.css';
import styles from './Steps.module.css';

/**
 * Maximum distance from the bottom, in pixels, at which the log follows new
 * lines.
 */
const FOLLOW_THRESHOLD_PX = 24;

/** The log of one step, with its search results. */
export interface StepLog {
  lines: LogLine[];
  matches: LogMatch[];
  /** The selected match, if it is in this step. */
  selected?: LogMatch;
}

// A log can have 10,000 lines, and is rendered again at every poll.
const MemoizedLine = memo(Line);

/** Live log that keeps scrolling while the user is at the bottom. */
export function LogLines(props: StepLog & { label: string }) {
  const { lines, matches, selected, label } = props;
  const language = useLanguage();
  const list = useRef<HTMLDivElement>(null);
  const follows = useRef(true);
  useLayoutEffect(() => {
    if (list.current && follows.current && !selected) {
      list.current.scrollTop = list.current.scrollHeight;
    }
  }, [lines.length, selected]);
  // Matches are recomputed for every new line, which must not scroll.
  const selection = selected && `${selected.line.id} ${selected.start}`;
  useEffect(() => {
    list.current
      ?.querySelector('mark[aria-current]')
      ?.scrollIntoView?.({ block: 'nearest' });
  }, [selection]);
  const byLine = new Map<LogLine, LogMatch[]>();
  for (const match of matches) {
    byLine.set(match.line, [...(byLine.get(match.line) ?? []), match]);
  }
  return (
    <div
      ref={list}
      className={styles.log}
      role="log"
      aria-label={label}
      // The log scrolls, so it must be keyboard focusable.
      // eslint-disable-next-line jsx-a11y/no-noninteractive-tabindex
      tabIndex={0}
      onScroll={({ currentTarget: it }) => {
        follows.current =
          it.scrollHeight - it.scrollTop - it.clientHeight <
          FOLLOW_THRESHOLD_PX;
      }}
    >
      <ol className={shared.plainList}>
        {lines.map(line => (
          <MemoizedLine
            key={line.id}
            line={line}
            language={language}
            matches={byLine.get(line)}
            selected={selected?.line === line ? selected : undefined}
          />
        ))}
      </ol>
    </div>
  );
}

function Line(props: {
  line: LogLine;
  language: string;
  matches?: LogMatch[];
  selected?: LogMatch;
}) {
  const { line, language, matches = [], selected } = props;
  const { at, level, message } = line;
  const endOf = (index: number) => matches[index]?.end ?? 0;
  return (
    <li className={styles.line} data-level={level}>
      <time dateTime={at} title={at}>
        {new Date(at).toLocaleTimeString(language)}
      </time>
      <span className={styles.text}>
        {level !== 'info' && <Level level={level} />}
        {matches.map((match, index) => (
          <Fragment key={match.start}>
            {message.slice(endOf(index - 1), match.start)}
            <mark aria-current={match === selected || undefined}>
              {message.slice(match.start, match.end)}
            </mark>
          </Fragment>
        ))}
        {message.slice(endOf(matches.length - 1))}
      </span>
    </li>
  );
}

function Level({ level }: Pick<LogLine, 'level'>) {
  const t = useTexts();
  return <VisuallyHidden>{t(`run.level.${level}`)}: </VisuallyHidden>;
}
