import { VisuallyHidden } from '@backstage/ui';
import BlockIcon from '@material-ui/icons/Block';
import CloudOffIcon from '@material-ui/icons/CloudOff';
import DoneIcon from '@material-ui/icons/Done';
import PlayArrowIcon from '@material-ui/icons/PlayArrow';
import RestoreIcon from '@material-ui/icons/Restore';
import { useTexts } from '../../texts/useTexts';
import { FreightMarks } from './freightMarks';
import { useMarkTexts } from './useMarkTexts';
import styles from './FreightStrip.module.css';

/**
 * Shows how far freight has come, and whether it was withdrawn, rejected or
 * rolled back.
 * The tooltip and screen reader text name all stages.
 */
export function FreightMarksLine({ marks }: { marks: FreightMarks }) {
  const t = useTexts();
  const { runsIn, reached, rejected, rejectedFor, rolledBackIn } = marks;
  const texts = useMarkTexts(marks);
  const all = [...texts.problems, ...texts.progress].join('. ');
  return (
    <span className={styles.marks} title={all}>
      <VisuallyHidden>{all}</VisuallyHidden>
      <span className={styles.markRow}>
        {reached && (
          <Chip
            kind="past"
            Icon={DoneIcon}
            text={t('strip.reached', { stage: reached })}
          />
        )}
        {runsIn.length > 0 && (
          <Chip
            kind="current"
            Icon={PlayArrowIcon}
            text={t('strip.in', { stages: abbreviate(runsIn) })}
          />
        )}
      </span>
      <span className={styles.markRow}>
        {marks.withdrawn && (
          <Chip
            kind="problem"
            Icon={CloudOffIcon}
            text={t(`freight.${marks.withdrawn}`)}
          />
        )}
        {rolledBackIn.length > 0 && (
          <Chip
            kind="problem"
            Icon={RestoreIcon}
            text={`${t('freight.rolledBackIn')} ${abbreviate(rolledBackIn)}`}
          />
        )}
        {marks.rollingBackIn && (
          <Chip
            kind="problem"
            Icon={RestoreIcon}
            text={`${t('freight.rollingBackIn')} ${abbreviate(
              marks.rollingBackIn,
            )}`}
          />
        )}
        {marks.attemptedIn.length > 0 && (
          <Chip kind="problem" Icon={RestoreIcon} text={t('strip.attempted')} />
        )}
        {(rejected || rejectedFor.length > 0) && (
          <Chip
            kind="problem"
            Icon={BlockIcon}
            text={
              rejected
                ? t('freight.rejected')
                : t('freight.rejectedFor', { stages: abbreviate(rejectedFor) })
            }
          />
        )}
      </span>
    </span>
  );
}

function Chip(props: {
  kind: 'current' | 'past' | 'problem';
  Icon: typeof BlockIcon;
  text: string;
}) {
  return (
    <span aria-hidden className={styles.mark} data-kind={props.kind}>
      <span className={styles.markIcon}>
        <props.Icon fontSize="inherit" />
      </span>
      <span className={styles.markText}>{props.text}</span>
    </span>
  );
}

/** Returns the first stage and a count of the rest, to fit a narrow tile. */
function abbreviate([first, ...more]: string[]): string {
  return more.length > 0 ? `${first} +${more.length}` : first;
}
