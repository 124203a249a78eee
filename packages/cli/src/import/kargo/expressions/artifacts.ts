import { isSameRepository } from '@promotions/backstage-plugin-promotions-common/internal';
import { StageContext, Subscription } from '../context';
import { Untranslatable } from './Untranslatable';
import { has, literal, missing, object, path, textPath, Value } from './Value';

const GROUPS = { image: 'images', git: 'commits', chart: 'charts' } as const;

/** The fields of artifacts, by Kargo's name in lower case. */
const FIELDS: Record<Subscription['kind'], Record<string, string>> = {
  image: { tag: 'tag', digest: 'digest' },
  git: {
    id: 'id',
    branch: 'branch',
    tag: 'tag',
    message: 'subject',
    subject: 'subject',
    author: 'author',
  },
  chart: { version: 'version' },
};

export interface ArtifactQuery {
  kind: Subscription['kind'];
  repoURL: Value;
  chart?: Value;
  warehouse?: Value;
}

/** Returns the text of a value that is needed during the import. */
export function knownText(value: Value, what: string): string {
  if (typeof value.known !== 'string') {
    throw new Untranslatable(
      value.reason ??
        `${what} must be the same in every promotion. Replace the expression with its value.`,
    );
  }
  return value.known;
}

/** Reduces the spellings of an image or chart repository to one. */
export function normalizeRepository(url: string): string {
  return url
    .trim()
    .toLowerCase()
    .replace(/^[a-z]+:\/\//, '')
    .replace(/\/+$/, '');
}

/** Translates `imageFrom`, `commitFrom` and `chartFrom`. */
export function findArtifact(
  context: StageContext,
  query: ArtifactQuery,
): Value {
  const repoURL = knownText(query.repoURL, 'The repository');
  const chart = query.chart && knownText(query.chart, 'The chart name');
  const warehouse =
    query.warehouse && knownText(query.warehouse, 'The Warehouse');
  const matches = context.subscriptions.filter(
    subscription =>
      subscription.kind === query.kind &&
      (query.kind === 'git'
        ? isSameRepository(subscription.repoURL, repoURL)
        : normalizeRepository(subscription.repoURL) ===
          normalizeRepository(repoURL)) &&
      (!chart || !subscription.chart || subscription.chart === chart) &&
      (!warehouse || subscription.warehouse === warehouse),
  );
  if (matches.length > 1) {
    throw new Untranslatable(
      `Several subscriptions provide ${repoURL}. Select one with \`warehouse()\`.`,
    );
  }
  return matches[0]
    ? artifactOf(context, matches[0])
    : missing(
        `Stage ${context.resource.name} requests no version with ${
          chart ? `chart ${chart} of ` : ''
        }${repoURL}${warehouse ? ` from Warehouse ${warehouse}` : ''}${
          context.project.hasAllWarehouses
            ? ', so Kargo does not find it either. Correct the address.'
            : '. Correct the address, or import its Warehouse too.'
        }`,
      );
}

export function artifactOf(
  context: StageContext,
  subscription: Subscription,
): Value {
  const { subscriptions } = context;
  const { kind, key, origin, repoURL, chart } = subscription;
  const group = path('freight', GROUPS[kind]);
  const artifact = path(group, key);
  const fields = object(kind, {
    repourl: literal(repoURL),
    ...(kind === 'chart' && { name: literal(chart ?? '') }),
    ...(kind === 'image' && {
      annotations: () => annotationsOf(context, subscription),
    }),
    ...Object.fromEntries(
      Object.entries(FIELDS[kind]).map(([from, to]) => [
        from,
        textPath(artifact, to),
      ]),
    ),
  });
  // An origin is missing until its freight has entered the stage.
  const isOptional = subscriptions.some(other => other.origin !== origin);
  return {
    ...artifact,
    type: 'map',
    guards: isOptional ? [has(group, key)] : [],
    field: name => fields.field(name.toLowerCase()),
  };
}

/** The annotations of an image that discovery stores. */
function annotationsOf(
  { subscriptions, resource }: StageContext,
  { key, origin }: Subscription,
): Value {
  resource.node.changedOnce(
    'The annotations `revision` and `source` of an image are available only if it has both, with a full commit hash. Otherwise, the expression fails.',
  );
  const isTaken = subscriptions.some(
    other =>
      other.kind === 'git' && other.key === key && other.origin === origin,
  );
  const name = isTaken ? `${key}-image` : key;
  const commits = path('freight', 'commits');
  const image = path('freight', 'images', key);
  const ofCommit = (field: string) => ({
    ...textPath(commits, name, field),
    guards: [has(commits, name)],
  });
  return object('Annotations', {
    'org.opencontainers.image.revision': ofCommit('id'),
    'org.opencontainers.image.source': ofCommit('repository'),
    'org.opencontainers.image.version': {
      ...textPath(image, 'version'),
      guards: [has(image, 'version')],
    },
  });
}
