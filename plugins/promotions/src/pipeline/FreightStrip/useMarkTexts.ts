import { useDisplayName } from '../../data/useDisplayName';
import { useTexts } from '../../texts/useTexts';
import { FreightMarks } from './freightMarks';

/** Describes the marks of freight in full, with one phrase for each kind. */
export function useMarkTexts(marks: FreightMarks) {
  const t = useTexts();
  const displayName = useDisplayName();
  const phrase = (label: string, stages: string[]) =>
    stages.length > 0 ? [`${label} ${stages.join(', ')}`] : [];
  return {
    problems: [
      ...(marks.withdrawn ? [t(`freight.${marks.withdrawn}`)] : []),
      ...(marks.rejected ? [t('freight.rejected')] : []),
      ...(marks.rejectedFor.length > 0
        ? [t('freight.rejectedFor', { stages: marks.rejectedFor.join(', ') })]
        : []),
      ...phrase(t('freight.rolledBackIn'), marks.rolledBackIn),
      ...phrase(t('freight.rollingBackIn'), marks.rollingBackIn ?? []),
      ...phrase(t('freight.attemptedIn'), marks.attemptedIn),
    ],
    progress: [
      ...phrase(t('freight.runsIn'), marks.runsIn),
      ...phrase(t('freight.verifiedIn'), marks.verifiedIn),
      ...phrase(t('freight.passed'), marks.passed ?? []),
      ...phrase(
        t('freight.approvedFor'),
        marks.approvedFor.map(({ stage, by }) =>
          t('freight.approvedBy', {
            stage,
            people: by.map(displayName).join(', '),
          }),
        ),
      ),
      ...phrase(t('freight.clearedFor'), marks.clearedFor),
    ],
  };
}
