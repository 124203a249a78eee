import {
  describeWindow,
  TimeWindow,
} from '@promotions/backstage-plugin-promotions-common';
import { shortTime } from '../../model/time';
import { useLanguage } from '../../texts/useLanguage';
import { useTexts } from '../../texts/useTexts';

/** Describes a window. A schedule keeps its own time zone. */
export function useWindowText() {
  const t = useTexts();
  const language = useLanguage();
  return (window: TimeWindow): string => {
    const [from, to] = (
      'schedule' in window ? [] : [window.from, window.to]
    ).map(at => at && shortTime(at, language));
    if (from) {
      return to ? t('times.range', { from, to }) : t('times.from', { from });
    }
    return to ? t('times.until', { to }) : describeWindow(window);
  };
}

export function WindowList(props: { windows: TimeWindow[] }) {
  const windowText = useWindowText();
  return (
    <>
      {props.windows.map(window => (
        <div key={windowText(window)}>{windowText(window)}</div>
      ))}
    </>
  );
}
