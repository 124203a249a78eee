import { useApi } from '@backstage/core-plugin-api';
import { dateIn } from '@promotions/backstage-plugin-promotions-common/pages';
import { promotionsFleetApiRef } from '../../api';
import { useQueryParams } from '../../navigation/useQueryParams';
import { useFleetFilter } from '../../ui/FleetFilters/useFleetFilter';
import { usePolling } from '../../data/usePolling';
import { isDate, monthOf } from './calendar';
import { localTimeZone } from '../../model/localTime';

const POLL_INTERVAL_MS = 60_000;

/** Reads the day and time zone from the URL and loads that month. */
export function useCalendar() {
  const api = useApi(promotionsFleetApiRef);
  const [filter] = useFleetFilter();
  const [params, change] = useQueryParams();
  const timeZone = params.get('timeZone') || localTimeZone();
  const today = todayIn(timeZone);
  const requested = params.get('day') ?? '';
  const date = isDate(requested) ? requested : today;
  const query = { ...filter, month: monthOf(date), timeZone };
  const polled = usePolling({
    key: JSON.stringify(query),
    load: () => api.getCalendar(query),
    interval: POLL_INTERVAL_MS,
    // Re-render after each poll, because the page depends on today's date.
    same: () => false,
  });
  return { ...polled, date, today, timeZone, change };
}

function todayIn(timeZone: string): string {
  try {
    return dateIn(timeZone, Date.now());
  } catch {
    // The backend reports the invalid time zone.
    return dateIn('UTC', Date.now());
  }
}
