import { TargetState } from '../model';
import { findOriginReport } from './reports';

/**
 * Returns the `freight` of a target's conditions: the last one that the tool reported healthy.
 * A check that fails while a new version is rolling out is thus not attributed to the new one.
 *
 * @param origin - Defaults to the origin of the newest report.
 */
export function projectCheckedFreight(
  target: TargetState,
  origin?: string,
): string | undefined {
  const report = findOriginReport(target, origin);
  return report?.phase === 'Succeeded' ? report.freight : report?.running;
}
