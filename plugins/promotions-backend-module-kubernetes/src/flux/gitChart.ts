import { isSameRepository } from '@promotions/backstage-plugin-promotions-common/internal';
import { OutsideRevision } from '@promotions/backstage-plugin-promotions-node';
import { posix } from 'node:path';
import { Blocker } from './blockers';
import { Link } from './chain';
import { ChainContext, ReconcileContext } from './context';

/** Other files in a chart's folder, such as a HelmRelease, reach the cluster without a build. */
const CHART_CONTENT = /^(Chart\.yaml$|values\.yaml$|templates\/|charts\/)/;

/**
 * Describes a chart in git whose files the stage edits, but which Flux rebuilds
 * only for a new `version` in its `Chart.yaml`.
 */
export function describeIgnoredEdit(
  [git, chart]: Link[],
  { declaredPushes }: ChainContext,
): string | undefined {
  const { spec = {} } = chart?.object ?? {};
  if (
    git.kind !== 'GitRepository' ||
    chart?.kind !== 'HelmChart' ||
    spec.reconcileStrategy === 'Revision'
  ) {
    return undefined;
  }
  const fields = (declaredPushes?.() ?? [])
    .filter(it => isSameRepository(git.object.spec?.url ?? '', it.repository))
    .flatMap(it => it.fields);
  const relative = (from: string, to: string) =>
    posix.relative(`/${from}`, `/${to}`);
  const inChart = (path: string) => relative(String(spec.chart), path);
  const edited = fields.find(
    ({ path }) =>
      CHART_CONTENT.test(inChart(path)) ||
      spec.valuesFiles?.some(file => relative(file, path) === ''),
  );
  const setsVersion = fields.some(
    ({ path, key }) =>
      inChart(path) === 'Chart.yaml' && key?.join() === 'version',
  );
  return edited && !setsVersion
    ? `Flux ignores changes to ${edited.path} until the chart's version changes. Set "reconcileStrategy: Revision" in the HelmRelease's spec.chart.spec, or in its own HelmChart.`
    : undefined;
}

/** Checks that a HelmChart, which is ready, was built from the promoted files. */
export async function findChartBlocker(
  chain: Link[],
  context: ReconcileContext,
): Promise<Blocker> {
  const [git, chart] = chain;
  const ignored = describeIgnoredEdit(chain, context);
  const since = ignored && (await earliestEdit(git, context));
  if (!since) {
    return undefined;
  }
  const { artifact, observedSourceArtifactRevision: observed } =
    chart.object.status ?? {};
  if (observed && observed !== git.object.status?.artifact?.revision) {
    return { action: 'wait', message: '' };
  }
  // CI or a reviewer may have raised the chart's version.
  return Date.parse(artifact?.lastUpdateTime ?? '') >= Date.parse(since)
    ? undefined
    : {
        action: 'fail',
        message: `Nothing was deployed, because ${chart.label} built no new chart. ${ignored}`,
      };
}

/**
 * Returns the earliest time at which a promotion may have written the version.
 * Undefined if none has, as for the version that already ran at the start.
 */
async function earliestEdit(git: Link, context: ReconcileContext) {
  const { left = [], promotion, freight, startedAt } = context;
  const isEdit = ({ repository = '', unchanged }: OutsideRevision) =>
    !unchanged && isSameRepository(git.object.spec?.url ?? '', repository);
  if (left.some(isEdit)) {
    return promotion?.startedAt ?? startedAt;
  }
  const earlier = (await context.earlierRevisions?.()) ?? [];
  return earlier.some(isEdit) ? freight[0].createdAt : undefined;
}
