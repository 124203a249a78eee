import { splitImage } from '@promotions/backstage-plugin-promotions-common/internal';
import { readAddress } from '@promotions/backstage-plugin-promotions-node/internal';
import { concat, literal, object } from '../expressions/Value';
import { reportPrivateAddress } from '../knownHost';
import { Config, UNTRANSLATED } from './Config';
import { single, skipTlsVerification, textOutput } from './settings';
import { StepContext, StepTranslator } from './types';

/**
 * Splits a reference after its repository, and records the grant for that.
 * Returns undefined if the repository differs between promotions.
 */
function readReference(
  field: Config,
  context: StepContext,
  access?: { registryPush: true },
) {
  const reference = field.required();
  const parts = reference.parts ?? [reference];
  const index = parts.findIndex(part => part.known === undefined);
  const rest = index < 0 ? [] : parts.slice(index);
  const start = parts
    .slice(0, parts.length - rest.length)
    .map(p => p.known)
    .join('');
  // `x` stands for the expressions that complete the tag or digest.
  const { repository } = splitImage(rest.length > 0 ? `${start}x` : start);
  const suffix = start.slice(repository.length);
  const url = readAddress(repository)?.url;
  if (!url || (rest.length > 0 && !suffix)) {
    if (reference !== UNTRANSLATED) {
      field.reject(
        'The repository must be a valid name, and the same in every promotion. Use expressions only for the tag or digest.',
      );
    }
    return undefined;
  }
  context.need({ type: 'repository', url, ...access });
  reportPrivateAddress(field.node, literal(url));
  // Without a tag, Kargo uses `latest`, and `oci-copy` would use the version's.
  const version = concat(suffix.slice(1), ...rest);
  return {
    repository,
    isDigest: suffix.startsWith('@'),
    version: suffix ? version : literal('latest'),
    full: suffix ? reference : concat(reference, ':latest'),
  };
}

export const ociPush: StepTranslator = (config, context) => {
  const source = readReference(config.get('srcRef'), context);
  const destination = readReference(config.get('destRef'), context, {
    registryPush: true,
  });
  skipTlsVerification(config);
  if (destination?.isDigest) {
    config.get('destRef').reject('The destination needs a tag, not a digest.');
  }
  if (config.get('annotations').entries().length > 0) {
    config
      .get('annotations')
      .reject('A copy keeps its digest, so it cannot get annotations.');
  }
  return {
    ...single('oci-copy', {
      from: source?.full,
      to: destination?.repository,
      tag: destination?.version,
      // Kargo moves an existing tag.
      overwrite: true,
    }),
    outputs: outputsOf => {
      const output = (name: string) => textOutput(outputsOf(0), name);
      return object('outputs', {
        image: () => concat(output('repository'), ':', output('tag')),
        digest: () => output('digest'),
        tag: () => output('tag'),
      });
    },
  };
};
