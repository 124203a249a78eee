import { TargetState } from '../model';
import { findOriginReport } from './reports';

/**
 * Returns the `freight` of a target's conditions: the last that the tool reported
 * healthy. A check that fails while another one arrives is not held against that.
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
