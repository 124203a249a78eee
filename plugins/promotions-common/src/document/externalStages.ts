import { attempt } from '../expression/attempt';
import { parseTemplate } from '../expression/templateText';
import { withoutScheme } from '../versions/registryUrl';
import { Assembled, withMember } from './Assembled';
import { nameAndLabels } from './checks/conditions';
import { checkKnownValues, renderKnown } from './checks/configuration';
import { Controller, EXTERNAL_CHECK_TYPES } from './checkTypes';
import { Cursor } from './Cursor';
import { DocumentRegistry } from './registry';
import { Report } from './Report';
import { CONTROLLER_KEYS } from './schema/controllers';
import { PromotionDocument } from './schema/promotion';
import { strategySteps } from './strategies';
import { requestedOrigins } from './checks/upstreams';

/** The keys of `argocd`, `flux` and `kubernetes` that a condition takes. The others configure a sync. */
const OBJECT_KEYS = [
  'cluster',
  'namespace',
  'kind',
  'name',
  'selector',
  'revisionFrom',
];

/**
 * Where `helm create` puts the image tag. If a chart has no such value, the
 * condition lists the values to choose from.
 */
const DEFAULT_TAG_VALUE = 'values.image.tag';

/** The keys of a HelmRelease that the `flux` condition can report. */
const VERSION_VALUE = /^spec\.(values\.([\w-]+\.)*(tag|version))$/;
const CHART_VERSION = 'spec.chart.spec.version';

const DEFAULTS: Record<
  Controller,
  (promotion: Cursor, origins: Cursor) => object
> = {
  argocd: () => ({ namespace: 'argocd', external: true }),
  flux: findFluxDefaults,
  kubernetes: (_promotion, origins) => findImageSources(origins),
};

export function isExternalStage(stage: Cursor): boolean {
  return stage.get('promotion').get('strategy').text === 'external';
}

/**
 * Adds the conditions that watch the Argo CD or Flux object of an external
 * stage, or the workloads of any stage. They report its deployments, and are its health.
 */
export function withControllerConditions(
  stage: Cursor,
  origins: Cursor,
): Cursor {
  const promotion = stage.get('promotion');
  const uses = CONTROLLER_KEYS.find(key => promotion.get(key).isMap);
  if (!uses || !(isExternalStage(stage) || uses === 'kubernetes')) {
    return stage;
  }
  const object = promotion.get(uses);
  if (object.get('healthCheck').value === false) {
    return stage;
  }
  const type = new Cursor(EXTERNAL_CHECK_TYPES[uses], object.path);
  const config = {
    ...DEFAULTS[uses](promotion, origins),
    ...Object.fromEntries(
      object
        .entries()
        .filter(([key]) => OBJECT_KEYS.includes(key))
        .map(([key, { value }]) => [key, value]),
    ),
  };
  const targets =
    promotion.get('forEachTarget').value === true
      ? stage.get('targets').items()
      : [undefined];
  const conditions = targets.map(target => {
    // A condition cannot read `vars` when it is probed.
    const known = {
      vars: promotion.get('vars').value,
      stage: nameAndLabels(stage),
      ...(target && { target: nameAndLabels(target) }),
    };
    const rendered = Object.fromEntries(
      Object.entries(config).map(([key, value]) => [
        key,
        inlineKnown(value, known),
      ]),
    );
    const members = {
      type,
      uses: new Cursor(uses, object.path),
      with: new Cursor(rendered, object.path),
      ...(target && { target: target.get('name') }),
    };
    return new Assembled(members, object.path);
  });
  return withItems(withItems(stage, 'conditions', conditions), 'healthy', [
    type,
  ]);
}

/** Checks that a stage which names a file also names its repository. */
export function checkExternalFiles(promotion: Cursor, report: Report) {
  const file = ['update', 'kustomize'].find(key => promotion.get(key).exists);
  const { exists, path } = promotion.get('repository');
  if (file && !exists) {
    report.add(path, `\`${file}\` requires the key \`repository\`.`);
  }
}

/**
 * Validates the `argocd` or `flux` key of an external stage against the schema of the sync
 * step that would run if Promotions deployed the stage. The generated conditions drop
 * unknown keys, so they would not reveal a typo such as a misspelled `namespace`.
 */
export function checkExternalObject(
  stage: Cursor,
  registry: DocumentRegistry,
  report: Report,
) {
  const promotion = stage.get('promotion');
  const uses = CONTROLLER_KEYS.find(key => promotion.get(key).isMap);
  if (!uses || uses === 'kubernetes' || !isExternalStage(stage)) {
    return;
  }
  const { value, path } = promotion.get(uses);
  const [step] = strategySteps({
    strategy: 'external',
    [uses]: value,
  } as PromotionDocument);
  const schema = registry.steps.get(step.uses)?.schema.config;
  if (schema) {
    const config = new Cursor(step.with, path);
    checkKnownValues({ config, schema, report, known: {} });
  }
}

/** Checks that the workloads of a stage that Promotions deploys can show when a version has arrived. */
export function checkWorkloadVersions(
  stage: Cursor,
  origins: Cursor,
  report: Report,
) {
  const { exists, path } = stage.get('promotion').get('kubernetes');
  const requested = requestedOrigins(stage);
  const other = origins
    .items()
    .filter(it => requested?.includes(it.get('name').text ?? '') ?? true)
    .flatMap(it => it.get('subscriptions').items())
    .flatMap(it => ['chart', 'git'].filter(kind => it.get(kind).exists))
    .at(0);
  if (exists && other && !isExternalStage(stage)) {
    report.add(
      path,
      `Workloads show only images, but this stage also takes versions from a \`${other}\` subscription. Use \`argocd\` or \`flux\` instead, or report each deployment with an event.`,
      'key',
    );
  }
}

/** Like `renderKnown`, but also renders the known expressions of a text that has others. */
function inlineKnown(value: unknown, known: Record<string, unknown>): unknown {
  const parts =
    typeof value === 'string' && attempt(() => parseTemplate(value));
  if (!parts || parts.length === 1) {
    return renderKnown(value, known);
  }
  return parts
    .map(part =>
      part.kind === 'text'
        ? part.text.split('${{').join('$${{')
        : renderKnown(`\${{ ${part.source} }}`, known),
    )
    .join('');
}

/** The added items come first, because a target's first condition reports its deployments. */
function withItems(stage: Cursor, key: string, added: Cursor[]): Cursor {
  const list = stage.get(key);
  // The schema reports a value that is not a list.
  return list.exists && !list.isList
    ? stage
    : withMember(
        stage,
        key,
        new Assembled([...added, ...list.items()], list.path),
      );
}

function findImageSources(origins: Cursor) {
  const repositories = listSubscriptions(origins).flatMap(
    it => it.get('image').get('repository').text ?? it.get('image').text ?? [],
  );
  const revisionFrom = [...new Set(repositories)].map(
    it => `image:${withoutScheme(it)}`,
  );
  return revisionFrom.length > 0 ? { revisionFrom } : {};
}

function listSubscriptions(origins: Cursor): Cursor[] {
  return origins.items().flatMap(origin => origin.get('subscriptions').items());
}

function findFluxDefaults(promotion: Cursor, origins: Cursor) {
  const defaults = { namespace: 'flux-system', kind: 'Kustomization' };
  return promotion.get('flux').get('kind').text === 'HelmRelease'
    ? { ...defaults, revisionFrom: findHelmVersions(promotion, origins) }
    : defaults;
}

/** A HelmRelease reports no commit, so the version comes from its values or its chart. */
function findHelmVersions(promotion: Cursor, origins: Cursor): string[] {
  const subscribesTo = (kind: string) =>
    listSubscriptions(origins).some(
      subscription => subscription.get(kind).exists,
    );
  const keys = promotion
    .get('update')
    .get('set')
    .entries()
    .map(([key]) => key);
  const setsChart = keys.includes(CHART_VERSION);
  const declared = keys.flatMap(key => VERSION_VALUE.exec(key)?.[1] ?? []);
  const values =
    declared.length === 0 && !setsChart && subscribesTo('image')
      ? [DEFAULT_TAG_VALUE]
      : declared;
  const hasChartOrigin = subscribesTo('chart') && origins.items().length > 1;
  return values.length === 0 || hasChartOrigin
    ? ['revision', ...values]
    : values;
}
