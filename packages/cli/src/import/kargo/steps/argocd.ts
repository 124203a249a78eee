import { normalizeRepository } from '../expressions/artifacts';
import { concat, literal, Value } from '../expressions/Value';
import { Config } from './Config';
import { imageVersion } from './manifests';
import {
  fromFreight,
  group,
  imageValue,
  namedValues,
  unlessEmpty,
} from './settings';
import { Draft, StepContext, StepTranslator } from './types';

/** Kargo runs in the cluster of Argo CD, so its resources do not name it. */
export const CLUSTER = 'main';
const DEFAULT_NAMESPACE = 'argocd';
const OPERATORS = new Map([
  ['In', '='],
  ['NotIn', '!='],
]);

function labelSelector(selector: Config): Value | undefined {
  const terms = selector
    .get('matchLabels')
    .entries()
    .map(([key, value]) => concat(key, '=', value.required()));
  for (const item of selector.get('matchExpressions').items()) {
    const key = item.get('key').required();
    const operator = OPERATORS.get(item.get('operator').constant() ?? '');
    const values = item.get('values').texts() ?? [];
    if (!operator || (operator === '=' && values.length > 1)) {
      item.reject('Selectors support only `=` and `!=`.');
    }
    terms.push(...values.map(value => concat(key, operator ?? '=', value)));
  }
  return terms.length
    ? concat(...terms.flatMap(term => [',', term]).slice(1))
    : undefined;
}

/** The name, with a wildcard for each part that differs between promotions. */
function namePattern(name: Value): string {
  return String(
    name.known ??
      (name.parts ?? [name]).map(part => part.known ?? '*').join(''),
  );
}

/** Reads which Applications are meant, and records the grant for them. */
function selection(app: Config, context: StepContext) {
  const selector = labelSelector(app.get('selector'));
  const name = selector ? app.get('name').text() : app.get('name').required();
  const namespace = app.get('namespace').text() ?? literal(DEFAULT_NAMESPACE);
  const pattern = name && namePattern(name);
  if (namespace.known !== undefined) {
    context.need({
      type: 'cluster',
      cluster: CLUSTER,
      namespace: String(namespace.known),
      names: pattern ? [pattern] : undefined,
    });
  }
  if (namespace.known === undefined || !pattern || pattern.includes('*')) {
    context.need({
      type: 'note',
      text: `The Applications of ${app.node.path} are known only at run time. List their namespace and \`names\` in the grant.`,
    });
  }
  return { cluster: CLUSTER, namespace, name, selector };
}

/** The revision that older versions of Kargo took from the freight. */
function freightRevision(source: Config, context: StepContext): Value {
  const repoURL = source.get('repoURL').required();
  const chart = source.get('chart').text();
  if (!chart) {
    return fromFreight(source, context, { kind: 'git', repoURL }, 'ID');
  }
  // Argo CD names an OCI chart by its parent path, without a scheme.
  const query = /^https?:/.test(String(repoURL.known))
    ? { repoURL, chart }
    : {
        repoURL: concat(normalizeRepository(String(repoURL.known)), '/', chart),
      };
  return fromFreight(source, context, { kind: 'chart', ...query }, 'Version');
}

function readSource(source: Config, context: StepContext) {
  const desired =
    context.outputOf(source.get('desiredCommitFromStep'), 'commit') ??
    source.either('desiredRevision', 'desiredCommit').text();
  const targetRevision = source.get('updateTargetRevision').isSet()
    ? (desired ?? freightRevision(source, context))
    : undefined;
  if (targetRevision && !desired) {
    source.node.changedOnce(
      "Sources without `desiredRevision` get the version's revision, as in early Kargo. Current Kargo leaves their `targetRevision` unchanged.",
    );
  }
  const images = source
    .get('kustomize', 'images')
    .items()
    .map(item => {
      const { repoURL, ...version } = imageVersion(item, context, 'repoURL');
      const newName = item.get('newName').text();
      return concat(
        repoURL,
        ...(newName ? ['=', newName] : []),
        ...('digest' in version
          ? ['@', version.digest]
          : [':', version.tag ?? '']),
      );
    });
  if (images.length > 0) {
    source.node.changedOnce(
      'An Application keeps its other Kustomize images. Kargo replaces the whole list.',
    );
  }
  const changes = {
    targetRevision,
    images: unlessEmpty(images),
    parameters: namedValues(
      source.get('helm', 'images'),
      item => imageValue(item, context, item.get('repoURL').text()),
      'key',
    ),
  };
  const update = group({
    repoURL: source.get('repoURL').text(),
    chart: source.get('chart').text(),
    ...changes,
  });
  return {
    source,
    revision: desired,
    isPinned: Boolean(targetRevision),
    update: Object.values(changes).some(Boolean) ? update : undefined,
  };
}

function updateApplication(app: Config, context: StepContext): Draft {
  const selected = selection(app, context);
  const sources = app
    .get('sources')
    .items()
    .map(source => readSource(source, context));
  const updates = unlessEmpty(sources.flatMap(({ update }) => update ?? []));
  // The step can check the revision of only one source. Prefer a source that the step
  // does not pin to its revision, because a pinned one needs the check least.
  const [checked, ...unchecked] = sources
    .filter(({ revision }) => revision)
    .sort((a, b) => Number(a.isPinned) - Number(b.isPinned));
  for (const { source } of unchecked.filter(({ isPinned }) => !isPinned)) {
    source.node.changed(
      'Only the desired revision of the first source is checked.',
    );
  }
  const { name, selector } = selected;
  if (selector) {
    app.node.changedOnce(
      'Every Application that a selector matches must belong to the stage, and there can be 20. Kargo skips those of other stages.',
    );
  }
  context.need({
    type: 'note',
    text: `Annotate ${
      name
        ? `Application ${name.known ?? name.cel}`
        : `the Applications with ${selector?.known ?? selector?.cel}`
    } with promotions.entityRef (the component) and promotions.stage: ${
      context.stage.stage.name
    }${updates ? ", and with promotions.update: 'true'" : ''}.`,
  });
  return {
    uses: updates ? 'argocd-update' : 'argocd-sync',
    with: {
      ...selected,
      sources: updates,
      // By default, the step expects the Application to sync every pushed commit. With
      // several pushes, some may be for other Applications, so disable the check.
      revision:
        checked?.revision ?? (context.state.pushes > 1 ? false : undefined),
    },
  };
}

function applications(config: Config): Config[] {
  config.node.get('apps').required();
  return config.get('apps').items();
}

/** Steps cannot wait without syncing, so the stage gets a condition. */
function waitForApplication(app: Config, context: StepContext): Draft {
  const selected = selection(app, context);
  const states = app.get('waitFor').items();
  for (const state of states) {
    if (!['health', 'sync', 'operation'].includes(state.constant() ?? '')) {
      state.reject('Only `health`, `sync` and `operation` can be waited for.');
    }
  }
  if (selected.selector && selected.selector.known === undefined) {
    app
      .get('selector')
      .reject('The selector must be the same in every promotion.');
  }
  const { stage } = context.stage;
  const conditions = (stage.conditions ??= []);
  const type = `ArgoCD${conditions.length ? conditions.length + 1 : ''}`;
  conditions.push({
    type,
    uses: 'argocd',
    with: {
      cluster: CLUSTER,
      namespace: app.get('namespace').constant() ?? DEFAULT_NAMESPACE,
      ...(selected.name
        ? { name: app.get('name').constant() }
        : { selector: String(selected.selector?.known) }),
      synced: !states.length || states.some(s => s.constant() === 'sync'),
    },
  });
  return {
    uses: 'wait-for-condition',
    with: { type, equals: 'True', fresh: true },
  };
}

export const ARGO_CD_STEPS: Record<string, StepTranslator> = {
  'argocd-update': (config, context) => ({
    steps: applications(config).map(app => updateApplication(app, context)),
  }),
  'argocd-wait': (config, context) => ({
    steps: applications(config).map(app => waitForApplication(app, context)),
  }),
};
