import { parseEntityRef } from '@backstage/catalog-model';
import { humanizeEntityRef } from '@backstage/plugin-catalog-react';
import { VisuallyHidden } from '@backstage/ui';
import BlockIcon from '@material-ui/icons/Block';
import CheckCircleOutlineIcon from '@material-ui/icons/CheckCircleOutline';
import LockOpenIcon from '@material-ui/icons/LockOpen';
import HowToRegIcon from '@material-ui/icons/HowToReg';
import PlayArrowIcon from '@material-ui/icons/PlayArrow';
import RestoreIcon from '@material-ui/icons/Restore';
import { useTexts } from '../../hooks/useTexts';
import { FreightMarks } from '../../lib/freightMarks';
import styles from './FreightStrip.module.css';

/**
 * Shows the stages that rejected, rolled back, run, verified, approved or
 * cleared freight. A stage appears only in the first matching chip; the tooltip
 * and screen reader text are complete.
 */
export function FreightMarksLine({ marks }: { marks: FreightMarks }) {
  const t = useTexts();
  const describe = (label: string, stages: string[], details = stages) => ({
    stages,
    chip: undefined,
    text: `${label} ${details.join(', ')}`,
  });
  const rejectedFor = t('freight.rejectedFor', {
    stages: marks.rejectedFor.join(', '),
  });
  const kinds = [
    {
      tone: 'danger',
      Icon: BlockIcon,
      stages: marks.rejectedFor,
      text: rejectedFor,
      chip: rejectedFor,
    },
    {
      tone: 'warning',
      Icon: RestoreIcon,
      ...describe(t('freight.rolledBackIn'), marks.rolledBackIn),
      chip: t('freight.rolledBack'),
    },
    {
      tone: 'info',
      Icon: PlayArrowIcon,
      ...describe(t('freight.runsIn'), marks.runsIn),
    },
    {
      tone: 'success',
      Icon: CheckCircleOutlineIcon,
      ...describe(t('freight.verifiedIn'), marks.verifiedIn),
    },
    {
      tone: 'success',
      Icon: HowToRegIcon,
      ...describe(
        t('freight.approvedFor'),
        marks.approvedFor.map(({ stage }) => stage),
        marks.approvedFor.map(({ stage, by }) =>
          t('freight.approvedBy', {
            stage,
            people: by.map(personName).join(', '),
          }),
        ),
      ),
    },
    {
      tone: 'warning',
      Icon: LockOpenIcon,
      ...describe(t('freight.clearedFor'), marks.clearedFor),
    },
  ].filter(({ stages }) => stages.length > 0);
  const all = [
    ...(marks.rejected ? [t('freight.rejected')] : []),
    ...kinds.map(({ text }) => text),
  ].join('. ');
  return (
    <span className={styles.marks} title={all}>
      <VisuallyHidden>{all}</VisuallyHidden>
      {marks.rejected && (
        <Chip tone="danger" Icon={BlockIcon} text={t('freight.rejected')} />
      )}
      {kinds.map(({ tone, Icon, stages, text, chip }, index) => {
        const own = stages.filter(
          stage =>
            kinds.findIndex(kind => kind.stages.includes(stage)) === index,
        );
        return (
          own.length > 0 && (
            <Chip
              key={text}
              tone={tone}
              Icon={Icon}
              text={chip ?? abbreviate(own)}
            />
          )
        );
      })}
    </span>
  );
}

function Chip(props: { tone: string; Icon: typeof BlockIcon; text: string }) {
  return (
    <span aria-hidden className={styles.mark} data-tone={props.tone}>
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

function personName(entityRef: string): string {
  return humanizeEntityRef(parseEntityRef(entityRef), { defaultKind: 'user' });
}
