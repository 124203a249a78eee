import { targetHealth } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ConditionReport,
  SeenDeployment,
} from '@promotions/backstage-plugin-promotions-node';

/** The report of one match of a selector. */
export interface Match {
  report: ConditionReport;
  /** The repositories and charts that the Application deploys. */
  origin: string;
  /** The value of its annotation `promotions.target`. */
  target?: string;
}

const WORST_HEALTH_FIRST = ['unhealthy', 'notReady', 'unknown'];

/** The worst status of all matches, and a deployment if they agree on one. */
export function combine(matches: Match[]): ConditionReport {
  const reports = matches.map(({ report }) => report);
  const worst =
    reports.find(({ status }) => status === 'False') ??
    reports.find(item => item.status === 'Unknown' && !item.provisional) ??
    reports.find(({ status }) => status === 'Unknown') ??
    reports.find(({ reason }) => reason !== 'Healthy') ??
    reports[0];
  const workloads = reports.flatMap(it => it.workloads ?? []);
  return {
    ...withAllCanaries(
      withAllResources(withWorstHealth(worst, reports), reports),
      reports,
    ),
    ...(worst.reason === 'Healthy' &&
      reports.length > 1 && {
        message: `All ${reports.length} Applications are Healthy.`,
      }),
    ...(workloads.length > 0 && { workloads }),
    deployment: deploymentOf(matches),
  };
}

function withAllCanaries(worst: ConditionReport, all: ConditionReport[]) {
  const canaries = all.flatMap(({ diagnosis }) => diagnosis?.canaries ?? []);
  return canaries.length > 0
    ? { ...worst, diagnosis: { ...worst.diagnosis, canaries } }
    : worst;
}

/**
 * Adds the failing resources of all matches that are as unhealthy as the worst one, so
 * that an existing failure in one Application does not hide a new failure in another.
 */
function withAllResources(worst: ConditionReport, all: ConditionReport[]) {
  const resources = all
    .filter(it => targetHealth(it) === targetHealth(worst))
    .flatMap(({ diagnosis }) => diagnosis?.resources ?? []);
  return resources.length > 0
    ? {
        ...worst,
        diagnosis: { ...worst.diagnosis, resources: [...new Set(resources)] },
      }
    : worst;
}

/**
 * Adds the message and diagnosis of the least healthy match, if that is not the one with
 * the worst status. Otherwise, an `Unknown` match could hide that another one is down.
 */
function withWorstHealth(worst: ConditionReport, all: ConditionReport[]) {
  const [leastHealthy = worst] = WORST_HEALTH_FIRST.flatMap(health =>
    [worst, ...all].filter(report => targetHealth(report) === health),
  );
  return leastHealthy === worst
    ? worst
    : {
        ...worst,
        message: `${worst.message} ${leastHealthy.message}`,
        url: leastHealthy.url,
        diagnosis: leastHealthy.diagnosis,
      };
}

function deploymentOf(matches: Match[]): SeenDeployment | undefined {
  const all = matches.map(({ report }) => report.deployment);
  const revisionsOf = (item?: SeenDeployment) =>
    item?.sources ?? item?.revisions.map(revision => ({ revision })) ?? [];
  const unfinished =
    all.find(item => item?.phase === 'Failed') ??
    all.find(item => item?.phase === 'Started');
  const external = all.flatMap(it => (it?.givenImages ? it : []));
  const revisions = new Set(external.map(it => it.revisions.join()));
  // In an external stage, the newest image of any match is the release.
  if (external.length === all.length && revisions.size > 1) {
    const { place, phase, applied } = unfinished ?? external[0];
    const givenImages = external.flatMap(it => it.givenImages!);
    return { place, phase, applied, revisions: [], givenImages };
  }
  if (unfinished) {
    return unfinished;
  }
  const byOrigin = new Map<string, string>();
  for (const [index, { origin }] of matches.entries()) {
    const joined = revisionsOf(all[index])
      .map(({ revision }) => revision)
      .join();
    if (!all[index] || (byOrigin.get(origin) ?? joined) !== joined) {
      return undefined;
    }
    byOrigin.set(origin, joined);
  }
  return byOrigin.size === 1
    ? all[0]
    : all[0] && { ...all[0], sources: all.flatMap(revisionsOf) };
}
