import {
  changeOutput,
  createStepRunner,
  kindOf,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { followLinks } from '@promotions/backstage-plugin-promotions-node/engine';
import { join } from 'node:path';
import { z } from 'zod';
import { transformFile } from '../files/updates';
import { freightImages } from './freightImages';
import { setImage } from './setImage';
import { isRecord } from '@promotions/backstage-plugin-promotions-common/engine';

/** File names that kustomize recognizes. */
const FILE_NAMES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];

const image = z
  .strictObject({
    name: z.string().min(1).describe('Image name, as used in the manifests'),
    newName: z.string().min(1).optional().describe('Replacement image name'),
    tag: z
      .string()
      .regex(/^[A-Za-z0-9_][\w.-]{0,127}$/, {
        error: 'Invalid image tag. Use a tag such as `6.1.0`.',
      })
      .optional()
      .describe(
        'New tag. Removes an existing digest unless `digest` is also set',
      ),
    digest: z
      .string()
      .regex(/^[a-z0-9]+(?:[.+_-][a-z0-9]+)*:[0-9a-fA-F]{32,}$/, {
        error: 'Invalid image digest. Use a digest such as `sha256:…`.',
      })
      .optional()
      .describe('New digest. Removes an existing tag unless `tag` is also set'),
  })
  .refine(
    ({ newName, tag, digest }) => newName ?? tag ?? digest,
    'Nothing to set. Specify `tag`, `digest` or `newName`.',
  );

const config = z.strictObject({
  path: z
    .string()
    .default('.')
    .describe(
      'Directory of the kustomization, relative to the working directory',
    ),
  images: z
    .array(image)
    .min(1)
    .max(100)
    .optional()
    .describe(
      'Images to set, each with a `name` and a new `tag`, `digest` or `newName`. Missing entries are added. Default: the tag and digest of every image in the version',
    ),
});

/**
 * `kustomize-set-image`: works like `kustomize edit set image`, but preserves
 * comments and formatting.
 */
export const kustomizeSetImageRunner = createStepRunner({
  uses: 'kustomize-set-image',
  description: 'Sets image versions in a kustomization',
  writes: () => 'files',
  versionFields: ({ path = '', images }, context) => {
    const names = images
      ? [images]
          .flat()
          .filter(isRecord)
          .filter(context.isVersion)
          .map(({ name }) => name)
      : context.images;
    return FILE_NAMES.flatMap(file =>
      names.map(name => ({
        path: `${path}/${file}`,
        key: 'images',
        below: [`name=${name}`],
      })),
    );
  },
  keepsSecretsIntact: () => true,
  omitsMissingDigests: true,
  secretFields: ['images'],
  files: ({ path }) => {
    const files = FILE_NAMES.map(name => `${path}/${name}`);
    return { reads: files, writes: files };
  },
  schema: { config, output: changeOutput },
  buildsWorkDir: true,
  preview: true,
  async run({ workDir, freight, signal, config: { path, ...given } }) {
    const images = given.images ?? freightImages(freight);
    const file = await findKustomization(workDir, path);
    return transformFile(workDir, file, {
      to: async text => {
        let changed = text;
        for (const imageChange of images) {
          changed = await setImage(changed, imageChange, signal);
        }
        return changed;
      },
      done: `Set ${images.map(({ name }) => name).join(', ')} in ${file}.`,
      already: `${file} already has these images.`,
    });
  },
});

/**
 * Returns the path of a directory's kustomization file, relative to the working
 * directory.
 */
async function findKustomization(
  workDir: string,
  path: string,
): Promise<string> {
  const directory = await followLinks(workDir, path);
  const kinds = await Promise.all(
    FILE_NAMES.map(name => kindOf(join(directory, name))),
  );
  const found = FILE_NAMES.filter((_, index) => kinds[index] !== 'nothing');
  if (found.length === 0) {
    throw new TerminalError(
      `No ${FILE_NAMES.slice(0, 2).join(', ')} or ${
        FILE_NAMES[2]
      } found in '${path}'. Set \`path\` to the kustomization directory.`,
    );
  }
  if (found.length > 1) {
    throw new TerminalError(
      `'${path}' contains ${found.join(
        ' and ',
      )}, but kustomize allows only one. Remove the others.`,
    );
  }
  return path === '.' ? found[0] : `${path.replace(/\/+$/, '')}/${found[0]}`;
}
