import { Cursor } from '../Cursor';
import { FREIGHT_FIELDS } from '../../expression/sourceVariables';
import {
  PIPELINE_FIELDS,
  STAGE_FIELDS,
  TARGET_FIELDS,
} from '../../expression/scopes';
import { defaultArtifactName } from '../../versions';
import { conditionFields } from '../../model/condition';
import {
  chartArtifactFields,
  commitArtifactFields,
  genericArtifactFields,
  imageArtifactFields,
} from '../../model/freight';
import { charge } from '../../lib/budget';
import { isRecord } from '../../lib/isRecord';
import { STORED_PATHS } from './storedPaths';

/** The statically known fields of a value. */
export interface Shape {
  fields?: ReadonlyMap<string, Shape>;
  /** The shape of all other keys of a map. Without it, `fields` is complete. */
  rest?: Shape;
}

/** A value of which nothing is known. */
export const ANY: Shape = {};

export function shapeOf(
  names: Iterable<string>,
  nested: Record<string, Shape> = {},
): Shape {
  const fields = new Map([...names].map(name => [name, ANY]));
  return { fields: new Map([...fields, ...Object.entries(nested)]) };
}

/** Returns the shape of a value that is written in the document. */
export function literalShape(value: unknown): Shape {
  charge(0.5);
  return isRecord(value)
    ? {
        fields: new Map(
          Object.entries(value).map(([key, item]) => [key, literalShape(item)]),
        ),
      }
    : ANY;
}

function artifactShape(fields: object): Shape {
  return shapeOf(
    Object.keys(fields)
      .filter(name => name !== 'kind')
      .map(name => (name === 'commit' ? 'id' : name)),
  );
}

/** Artifact groups of `freight`, with the freight source that fills each. */
const GROUPS = [
  { group: 'images', uses: 'image', shape: artifactShape(imageArtifactFields) },
  { group: 'charts', uses: 'chart', shape: artifactShape(chartArtifactFields) },
  { group: 'commits', uses: 'git', shape: artifactShape(commitArtifactFields) },
];

/** Returns undefined if the name is not known before freight is created. */
function artifactName(uses: string, config: Cursor): string | undefined {
  const named = config.get('name').text ?? config.get('chart').text;
  const text = named ?? config.get(uses === 'git' ? 'url' : 'repository').text;
  if (
    text === undefined ||
    text.includes('${{') ||
    !GROUPS.some(group => group.uses === uses)
  ) {
    return undefined;
  }
  const kind = uses === 'git' ? 'commit' : 'image';
  try {
    return named ?? defaultArtifactName({ kind, repository: text });
  } catch {
    // The source reports a repository without a path.
    return undefined;
  }
}

/** Artifact names are known only if all origins have built-in subscriptions. */
function artifactShapes(spec: Cursor): Record<string, Shape> {
  const origins = spec
    .get('origins')
    .items()
    .map(origin => origin.get('subscriptions').items());
  const artifacts = origins
    .flat()
    .flatMap(subscription => subscription.entries())
    .map(([uses, config]) => ({ uses, name: artifactName(uses, config) }));
  const isComplete =
    origins.length > 0 &&
    origins.every(subscriptions => subscriptions.length > 0) &&
    artifacts.every(({ name }) => name !== undefined);
  const namesFrom = (source: string) =>
    artifacts.flatMap(({ uses, name = '' }) => (uses === source ? name : []));
  // Each image or chart can add its source commit to `freight.commits` under its own name.
  // If several artifacts share the name, it can get a suffix such as `-image`.
  const counts = new Map<string | undefined, number>();
  artifacts.forEach(({ name }) =>
    counts.set(name, (counts.get(name) ?? 0) + 1),
  );
  const commits = artifacts.flatMap(({ uses, name = '' }) => {
    const isShared = counts.get(name) !== 1;
    return uses !== 'git' && isShared ? [name, `${name}-${uses}`] : name;
  });
  return Object.fromEntries([
    ['generic', { rest: artifactShape(genericArtifactFields) }],
    ...GROUPS.map(({ group, uses, shape }) => {
      const names = (uses === 'git' ? commits : namesFrom(uses)).map(
        name => [name, shape] as const,
      );
      return [group, isComplete ? { fields: new Map(names) } : { rest: shape }];
    }),
  ]);
}

function entityShape(): Shape {
  const below = (key: string) =>
    shapeOf(
      STORED_PATHS.filter(path => path.startsWith(`${key}.`)).map(path =>
        path.slice(key.length + 1),
      ),
    );
  return shapeOf(['apiVersion', 'kind', 'relations'], {
    metadata: below('metadata'),
    spec: below('spec'),
  });
}

/** The `response` of the `http` step and condition source. */
export const HTTP_RESPONSE = shapeOf(['status', 'headers', 'body']);

const OMITTED_CONDITION_FIELDS = [
  'type',
  'stage',
  'target',
  'lastKnownStatus',
  'diagnosis',
  'healthyUntil',
  'downSince',
];

const CONDITION_FIELDS = Object.keys(conditionFields).filter(
  name => !OMITTED_CONDITION_FIELDS.includes(name),
);

/** Returns the variables whose fields are the same throughout a pipeline. */
export function pipelineShapes(spec: Cursor): Record<string, Shape> {
  const artifacts = artifactShapes(spec);
  const scalars = FREIGHT_FIELDS.filter(name => name !== 'origins');
  const condition = shapeOf(CONDITION_FIELDS, {
    targets: { rest: shapeOf(CONDITION_FIELDS) },
  });
  const stages = spec
    .get('stages')
    .items()
    .map(stage => stage.get('name').text ?? '');
  return {
    freight: shapeOf(scalars, {
      ...artifacts,
      origins: { rest: shapeOf(scalars, artifacts) },
    }),
    stage: shapeOf(STAGE_FIELDS),
    target: shapeOf(TARGET_FIELDS),
    pipeline: shapeOf(PIPELINE_FIELDS),
    entity: entityShape(),
    promotion: shapeOf([
      'id',
      'stage',
      'reason',
      'trigger',
      'requestedBy',
      'createdAt',
      'rollback',
    ]),
    upstream: {
      rest: shapeOf(['verified', 'verifiedAt', 'since'], {
        current: shapeOf(['id', 'alias']),
      }),
    },
    // The first key is a stage, or a condition of the gate's own stage.
    conditions: {
      fields: new Map(stages.map(name => [name, { rest: condition }])),
      rest: stages.some(name => name.includes('${{')) ? ANY : condition,
    },
  };
}
