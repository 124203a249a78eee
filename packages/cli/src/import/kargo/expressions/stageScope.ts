import { StageContext } from '../context';
import { findArtifact, knownText } from './artifacts';
import { element } from './functions';
import { Scope } from './translate';
import { Untranslatable } from './Untranslatable';
import { literal, missing, object, path, textPath, Value } from './Value';

/** The translation of `ctx.targetFreight.name`. */
const FREIGHT_ID = textPath('freight', 'id');

/** The names that promotions and verifications share, except `vars`. */
export function stageScope(context: StageContext): Scope {
  const secret = (name: Value, isShared: boolean) =>
    secretOf(context, knownText(name, 'The name of the Secret'), isShared);
  const configMap = (name: Value) =>
    configMapOf(context, knownText(name, 'The name of the ConfigMap'));
  const variables = new Map<string, Value>([
    ['ctx', promotionContext(context)],
    [
      'secrets',
      { label: 'secrets', field: name => secretOf(context, name, false) },
    ],
  ]);
  return {
    variable: name => variables.get(name),
    functions: {
      warehouse: name => ({ label: 'warehouse()', known: name.known }),
      imageFrom: (repoURL, ...[warehouse]) =>
        findArtifact(context, { kind: 'image', repoURL, warehouse }),
      commitFrom: (repoURL, ...[warehouse]) =>
        findArtifact(context, { kind: 'git', repoURL, warehouse }),
      chartFrom: (repoURL, ...rest) =>
        findArtifact(context, {
          kind: 'chart',
          repoURL,
          chart: rest.find(arg => arg.cel !== undefined),
          warehouse: rest.find(arg => arg.cel === undefined),
        }),
      secret: name => secret(name, false),
      sharedSecret: name => secret(name, true),
      configMap,
      sharedConfigMap: configMap,
      freightMetadata: (name, ...[key]) => {
        assertPromotedFreight(name);
        const metadata: Value = { ...path('freight', 'metadata'), type: 'map' };
        return key ? element(metadata, key) : metadata;
      },
    },
  };
}

export function assertPromotedFreight(name: Value): void {
  if (name.cel !== FREIGHT_ID.cel) {
    throw new Untranslatable(
      'Only the promoted version is available. Use `ctx.targetFreight.name`.',
    );
  }
}

function promotionContext({ project, resource, stage }: StageContext): Value {
  const origin = textPath('freight', 'origin');
  const origins = [...project.originNames];
  // If the import renamed an origin, map it back to the Warehouse's name, which paths
  // and the names of Applications still use.
  const warehouse: Value = origins.every(([from, to]) => from === to)
    ? origin
    : {
        ...element(
          literal(Object.fromEntries(origins.map(([from, to]) => [to, from]))),
          origin,
        ),
        type: 'string',
      };
  return object('ctx', {
    project: literal(project.name),
    stage:
      stage.name === resource.name
        ? { ...textPath('stage', 'name'), known: stage.name }
        : literal(resource.name),
    promotion: textPath('promotion', 'id'),
    targetFreight: object('ctx.targetFreight', {
      name: FREIGHT_ID,
      alias: textPath('freight', 'alias'),
      origin: object('ctx.targetFreight.origin', { name: warehouse }),
    }),
    meta: object('ctx.meta', {
      promotion: object('ctx.meta.promotion', {
        actor: textPath('promotion', 'requestedBy'),
      }),
    }),
  });
}

/** Each key of a Secret becomes one entry of `promotions.secrets`. */
function secretOf(
  { project, stage }: StageContext,
  secret: string,
  isShared: boolean,
): Value {
  return {
    label: `secret('${secret}')`,
    field(key) {
      const name = [isShared ? 'shared' : project.pipeline, secret, key]
        .join('_')
        .replace(/\W/g, '_')
        .replace(/^(?=[\d_])/, 'secret_');
      const source = `key ${key} of the ${
        isShared ? 'shared ' : ''
      }Secret ${secret}`;
      const other = project.needs
        .ofType('secret')
        .find(need => need.name === name && need.source !== source);
      if (other) {
        throw new Untranslatable(
          `The secret \`${name}\` already stands for ${other.source}. Rename one of the keys.`,
        );
      }
      project.needs.add({ type: 'secret', name, source, stage: stage.name });
      return textPath('secrets', name);
    },
  };
}

function configMapOf({ project }: StageContext, name: string): Value {
  const data = project.find('ConfigMap', name)?.node.get('data');
  if (!data) {
    throw new Untranslatable(
      `ConfigMap ${name} is not among the imported files. Import it too, so that its values can be copied.`,
    );
  }
  return {
    label: `configMap('${name}')`,
    field(key) {
      const node = data.get(key);
      const text = node.string();
      if (text === undefined) {
        return missing(`ConfigMap ${name} has no key \`${key}\`.`);
      }
      node.changed(
        'The value is copied into the pipeline. Later changes to the ConfigMap have no effect.',
      );
      return literal(text);
    },
  };
}
