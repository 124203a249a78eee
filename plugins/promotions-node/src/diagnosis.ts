import { targetHealth } from '@promotions/backstage-plugin-promotions-common/internal';
import { HostFailure } from './network/hostFailure';
import { ConditionReport } from './sources';

export type Diagnosis = NonNullable<ConditionReport['diagnosis']>;

/** A condition or freight source that explains the failures of its host. */
export interface Diagnosing<TConfig = unknown> {
  diagnose(failure: HostFailure, config: TConfig): Diagnosis | undefined;
}

/** Calls the source's `diagnose`, if it has one. */
export function diagnoseFailure(
  source: object,
  failure: HostFailure | undefined,
  config: unknown,
): Diagnosis | undefined {
  return failure && (source as Partial<Diagnosing>).diagnose?.(failure, config);
}

/** Makes a source report the failures of its host as an outage of that system. */
export function withSharedSystem<TSource extends object, TConfig>(
  nameOf: (config: TConfig) => string,
  source: TSource,
): TSource & Diagnosing<TConfig> {
  return { ...source, diagnose: (_, config) => ({ outage: nameOf(config) }) };
}

export function gitHostName(url: string): string {
  return `Git host ${new URL(url).host}`;
}

/**
 * Replaces a report that is not about the stage's version with `Unknown`. Keeps
 * the health, the workloads and the canaries, which belong to the target.
 */
export function aboutOtherVersion(
  report: ConditionReport,
  reason: string,
  message: string,
): ConditionReport {
  const health = targetHealth(report);
  const { url, workloads } = report;
  const unknown = {
    status: 'Unknown',
    reason,
    message,
    ...pickSet({ url, workloads }),
  };
  const canaries = report.diagnosis?.canaries;
  return health === 'unknown'
    ? { ...unknown, ...(canaries && { diagnosis: { canaries } }) }
    : {
        ...unknown,
        message: `${message} ${report.message ?? ''}`.trim(),
        diagnosis: { ...report.diagnosis, health },
      };
}

/** Keeps the details that apply. Returns undefined if none does. */
export function pickSet<T extends object>(details: T) {
  const entries = Object.entries(details).filter(([, value]) => value);
  return entries.length > 0
    ? (Object.fromEntries(entries) as { [K in keyof T]?: Exclude<T[K], false> })
    : undefined;
}
