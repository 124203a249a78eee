import {
  isSameRepository,
  splitImage,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { Application, Source, sourcesOf } from './application';

const word = z
  .string()
  .max(500)
  .regex(
    /^[^\s-]\S*$/,
    'must not be empty, contain spaces or begin with a hyphen',
  );

export const sourceUpdate = z
  .strictObject({
    index: z
      .number()
      .int()
      .min(0)
      .optional()
      .describe('Zero-based index of the source, if there are several.'),
    repoURL: word
      .optional()
      .describe(
        'Repository of the source, instead of `index`. It is matched by path, on any host.',
      ),
    chart: word.optional().describe('Chart of the source, instead of `index`.'),
    targetRevision: word
      .optional()
      .describe('New `targetRevision` of the source.'),
    images: z
      .array(word)
      .min(1)
      .max(100)
      .optional()
      .describe('Kustomize images to set. Other images are kept.'),
    parameters: z
      .record(word, z.string().max(10_000))
      .optional()
      .describe(
        'Helm parameters to set, as strings. Other parameters are kept.',
      ),
  })
  .refine(
    ({ targetRevision, images, parameters }) =>
      targetRevision ?? images ?? parameters,
    'needs targetRevision, images or parameters',
  );

export type SourceUpdate = z.output<typeof sourceUpdate>;

/** Describes an Application whose sources no step may change. */
export function findUpdateRefusal({ metadata, spec }: Application) {
  // Changing sources bypasses review in git, so it needs a separate opt-in.
  if (metadata.annotations?.['promotions.update'] !== 'true') {
    return `Application ${metadata.name} does not allow changes to its sources. To allow them, annotate it with "promotions.update: 'true'".`;
  }
  return spec?.sourceHydrator
    ? `Application ${metadata.name} uses the source hydrator. Push to its dry source and use argocd-sync instead.`
    : undefined;
}

/**
 * Returns the spec's sources with the updates applied.
 *
 * @throws TerminalError if an update is not allowed or invalid
 */
export function updatedSpec(
  application: Application,
  updates: SourceUpdate[],
): Application['spec'] {
  const { metadata, spec = {} } = application;
  const refusal = findUpdateRefusal(application);
  if (refusal) {
    throw new TerminalError(refusal);
  }
  const sources = [...sourcesOf(spec)];
  for (const update of updates) {
    const index = indexOf(sources, update);
    if (!sources[index] && (update.repoURL ?? update.chart)) {
      throw new TerminalError(
        `Exactly one source of Application ${metadata.name} must match ${[
          update.repoURL,
          update.chart,
        ]
          .filter(Boolean)
          .join(' ')}. Correct repoURL and chart, or use index.`,
      );
    }
    if (!sources[index]) {
      throw new TerminalError(
        `Select a source of Application ${metadata.name} with an index below ${sources.length}.`,
      );
    }
    sources[index] = updated(sources[index], update);
    const { kustomize, helm, chart } = sources[index];
    if (kustomize && (helm || chart)) {
      throw new TerminalError(
        'A source cannot use both Helm and Kustomize. Use parameters for Helm, and images for Kustomize.',
      );
    }
  }
  return spec.sources?.length ? { sources } : { source: sources[0] };
}

/** Returns the position of the one source that an update selects, or -1. */
export function indexOf(
  sources: Array<Pick<Source, 'repoURL' | 'chart'>>,
  { index, repoURL, chart }: SourceUpdate,
): number {
  const matches = sources.filter(
    (source, position) =>
      (index ?? position) === position &&
      (!repoURL || isSameRepository(source.repoURL, repoURL)) &&
      (!chart || source.chart === chart),
  );
  return matches.length === 1 ? sources.indexOf(matches[0]) : -1;
}

/** Whether the sources already contain the updates. */
export function hasUpdates(sources: Source[], updates: SourceUpdate[]) {
  const next = [...sources];
  for (const update of updates) {
    const index = indexOf(sources, update);
    if (!sources[index]) {
      return false;
    }
    next[index] = updated(next[index], update);
  }
  return isDeepStrictEqual(next, sources);
}

/** Explains that updates which the step has made are gone, if they are. */
export function findReset(
  { metadata, spec }: Application,
  updates: SourceUpdate[],
): string | undefined {
  if (hasUpdates(sourcesOf(spec), updates)) {
    return undefined;
  }
  const owner = metadata.ownerReferences?.find(
    ({ kind }) => kind === 'ApplicationSet',
  );
  return owner
    ? `ApplicationSet ${owner.name} has reset the sources of Application ${metadata.name}. Add the fields that this step sets to its \`ignoreApplicationDifferences\`, and promote again.`
    : `The sources of Application ${metadata.name} were changed during the step. If they are managed in git, change them there and use argocd-sync.`;
}

function updated(
  source: Source,
  { targetRevision, images, parameters }: SourceUpdate,
): Source {
  const next = { ...source, ...(targetRevision && { targetRevision }) };
  if (images) {
    next.kustomize = {
      ...source.kustomize,
      images: replaced(source.kustomize?.images, images, imageName),
    };
  }
  if (parameters) {
    // Otherwise Helm would parse a tag such as 20260110 as a number.
    const texts = Object.entries(parameters).map(([name, value]) => ({
      name,
      value,
      forceString: true,
    }));
    next.helm = {
      ...source.helm,
      parameters: replaced(source.helm?.parameters, texts, ({ name }) => name),
    };
  }
  return next;
}

function replaced<T>(
  old: T[] | undefined,
  added: T[],
  keyOf: (item: T) => string,
): T[] {
  return [
    ...new Map(
      [...(old ?? []), ...added].map(item => [keyOf(item), item]),
    ).values(),
  ];
}

/**
 * Extracts the name from `name=other:tag`, `host:5000/name:tag` or
 * `name@digest`.
 */
export function imageName(image: string): string {
  return splitImage(image.split('=')[0]).repository;
}
