import { isRecord } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  changeOutput,
  createStepRunner,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { secretFlows } from '../../secrets/SecretFlow';
import { transformFile } from '../files/updates';
import { FILE_NAMES, findKustomization } from './findKustomization';
import { freightImages } from './freightImages';
import { recordsIn } from './imageUses';
import { OverlayReader } from './OverlayReader';
import { inheritedVersions, planChanges } from './planChanges';
import { readEntries, setImage } from './setImage';

const image = z
  .strictObject({
    name: z
      .string()
      .min(1)
      .describe(
        'Image name in the manifests, or its repository in any spelling',
      ),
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

const output = changeOutput.extend({
  inherited: z
    .record(z.string(), z.string())
    .optional()
    .describe(
      'By image name, the version that the overlay inherited until now',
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
  schema: { config, output },
  buildsWorkDir: true,
  preview: true,
  async run(context) {
    const { workDir, freight, signal, config: given } = context;
    const images = given.images ?? freightImages(freight);
    const file = await findKustomization(workDir, given.path);
    const mayRead = (path: string) =>
      secretFlows.get(context)?.mayRead(path) ?? true;
    const warnings: string[] = [];
    let inherited = {};
    const result = await transformFile(workDir, file, {
      to: async text => {
        const entries = recordsIn(await readEntries(text, signal));
        const overlay = await new OverlayReader(context, mayRead).read(file);
        const { changes, ...plan } = planChanges(overlay, entries, images);
        warnings.push(...plan.warnings);
        inherited = inheritedVersions(overlay, entries, changes);
        let changed = text;
        for (const change of changes) {
          changed = await setImage(changed, change, signal);
        }
        return changed;
      },
      done: `Set ${images.map(({ name }) => name).join(', ')} in ${file}.`,
      already: `${file} already has these images.`,
    });
    return {
      ...result,
      message: [result.message, ...warnings].join(' '),
      output: {
        ...result.output,
        ...(Object.keys(inherited).length > 0 && { inherited }),
      },
    };
  },
});
