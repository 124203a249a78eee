import { ConflictError, NotFoundError } from '@backstage/errors';
import {
  DocumentError,
  DocumentRegistry,
  InvalidRequestError,
  TemplateRollout,
  TemplateSummary,
  TemplateVersion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  memoize,
  PipelineTemplate,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { isDeepStrictEqual } from 'node:util';
import { TemplateStore } from '../../database/templates/TemplateStore';
import { runInSlices } from '../../lib/timeSlices';
import { validateTemplate, rolloutErrors } from './validation';
import { ConfiguredTemplates } from './config';
import { digest } from './digest';

/** A template with all its versions, oldest first. */
export interface LibraryTemplate extends Pick<
  TemplateSummary,
  'name' | 'rollout' | 'rolloutSource' | 'previous' | 'changedBy' | 'changedAt'
> {
  versions: TemplateVersion[];
  /** Changes whenever the desired pipeline of any entity may have changed. */
  wave: string;
  isFinished: boolean;
}

/** Parses a version. Cached, because many components share it. */
export const readVersion = memoize(1000, async document => ({
  template: await runInSlices(PipelineTemplate.read(document)),
  digest: digest(document),
}));

/** Merges the templates of the configuration and the database. */
export class TemplateLibrary {
  constructor(
    private readonly options: {
      store: TemplateStore;
      configured: ConfiguredTemplates;
      registry: DocumentRegistry;
      now(): Date;
      changed(): Promise<void>;
    },
  ) {}

  /** Sorted by name. The configuration wins if both define a version. */
  async all(): Promise<LibraryTemplate[]> {
    const { store, configured } = this.options;
    const byName = new Map<string, Map<number, TemplateVersion>>();
    const digests = new Map<string, string>();
    for (const each of [...(await store.versions()), ...configured.versions]) {
      const read = await readVersion(each.document);
      digests.set(each.document, read.digest);
      byName.set(
        each.name,
        (byName.get(each.name) ?? new Map()).set(
          each.version,
          withMetadata(each, read.template),
        ),
      );
    }
    const rollouts = await store.rollouts();
    return [...byName.keys()].sort().map(name => {
      const versions = [...byName.get(name)!.values()].sort(
        (a, b) => a.version - b.version,
      );
      const stored = rollouts.find(each => each.name === name);
      const configuredRollout = configured.rollouts.get(name);
      const rollout = configuredRollout ??
        stored?.rollout ?? { version: versions[0].version };
      const { previous, changedBy, changedAt } =
        (!configuredRollout && stored) || {};
      const wave = digest(
        rollout,
        changedAt,
        versions.map(({ document }) => digests.get(document)),
      );
      return {
        name,
        versions,
        rollout,
        previous,
        changedBy,
        changedAt,
        wave,
        rolloutSource: configuredRollout ? 'configuration' : 'database',
        isFinished: stored?.finished === wave,
      };
    });
  }

  /**
   * Versions are immutable, so that rolling back to one restores the same
   * pipelines.
   */
  async publish(
    document: string,
    actor: string,
  ): Promise<{ version: TemplateVersion; isNew: boolean }> {
    const { store, registry, now, changed } = this.options;
    const template = await runInSlices(validateTemplate(document, registry));
    if (Array.isArray(template)) {
      throw new InvalidRequestError(template);
    }
    const { name, version } = template.metadata;
    const versions = async () =>
      (await this.all()).find(each => each.name === name)?.versions ?? [];
    const earlier = await versions();
    const isNew =
      earlier.every(each => each.version < version) &&
      (await store.addVersion(
        { name, version, document },
        actor,
        now(),
        earlier.at(-1),
      ));
    const existing = await versions();
    const published = existing.find(each => each.document === document);
    if (!published) {
      const highest = Math.max(...existing.map(each => each.version));
      throw new ConflictError(
        `Template ${name} already has version ${highest}, and versions are immutable. Set metadata.version to ${
          highest + 1
        }.`,
      );
    }
    await changed();
    return { version: published, isNew };
  }

  /**
   * @throws NotFoundError if the template does not exist
   * @throws InvalidRequestError if the rollout is invalid
   */
  async checkRollout(
    name: string,
    rollout: TemplateRollout,
  ): Promise<LibraryTemplate> {
    const template = (await this.all()).find(each => each.name === name);
    if (!template) {
      throw new NotFoundError(`Template ${name} not found.`);
    }
    const errors = rolloutErrors(rollout, template.versions);
    if (errors.length > 0) {
      throw new InvalidRequestError(errors);
    }
    return template;
  }

  async setRollout(
    name: string,
    rollout: TemplateRollout,
    actor: string,
  ): Promise<void> {
    const { store, now, changed } = this.options;
    const { rollout: previous, rolloutSource } = await this.checkRollout(
      name,
      rollout,
    );
    if (rolloutSource === 'configuration') {
      throw new ConflictError(
        `The rollout of ${name} is defined in the Backstage configuration. Change it there.`,
      );
    }
    // A repeated request must not overwrite the previous rollout.
    if (!isDeepStrictEqual(rollout, previous)) {
      await store.setRollout(name, { rollout, previous }, actor, now());
    }
    await changed();
  }

  /** Records that the templates' waves have reached all entities. */
  async finish(templates: LibraryTemplate[]): Promise<void> {
    for (const { name, wave } of templates.filter(each => !each.isFinished)) {
      await this.options.store.finish(name, wave);
    }
  }
}

function withMetadata(
  version: TemplateVersion,
  template: PipelineTemplate | DocumentError[],
): TemplateVersion {
  return Array.isArray(template)
    ? version
    : { ...version, ...template.metadata };
}
