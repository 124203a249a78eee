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
  keptByText,
  PipelineTemplate,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { isDeepStrictEqual } from 'node:util';
import { TemplateStore } from '../../database/templates/TemplateStore';
import { inTurns } from '../../lib/inTurns';
import { checkedTemplate, rolloutErrors } from './checks';
import { ConfiguredTemplates } from './config';
import { digest } from './digest';

/** A template with all its versions, the oldest first. */
export interface KnownTemplate
  extends Pick<
    TemplateSummary,
    | 'name'
    | 'rollout'
    | 'rolloutSource'
    | 'previous'
    | 'changedBy'
    | 'changedAt'
  > {
  versions: TemplateVersion[];
  /** Another one whenever somebody may be due another pipeline. */
  wave: string;
  isFinished: boolean;
}

/** Reads the text of a version once for all its components. */
export const readVersion = keptByText(1000, async document => ({
  template: await inTurns(PipelineTemplate.read(document)),
  digest: digest(document),
}));

/** The templates of the configuration and of the database, together. */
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

  /** By name. The configuration wins where both have a version. */
  async all(): Promise<KnownTemplate[]> {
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
          described(each, read.template),
        ),
      );
    }
    const rollouts = await store.rollouts();
    return [...byName.keys()].sort().map(name => {
      const versions = [...byName.get(name)!.values()].sort(
        (a, b) => a.version - b.version,
      );
      const stored = rollouts.find(each => each.name === name);
      const fixed = configured.rollouts.get(name);
      const rollout = fixed ??
        stored?.rollout ?? { version: versions[0].version };
      const { previous, changedBy, changedAt } = (!fixed && stored) || {};
      const wave = digest(
        rollout,
        changedAt,
        versions.map(({ document }) => digests.get(document)),
      );
      return {
        ...{ name, versions, rollout, previous, changedBy, changedAt, wave },
        rolloutSource: fixed ? 'configuration' : 'database',
        isFinished: stored?.finished === wave,
      };
    });
  }

  /** Versions never change, so that going back to one gives what it gave. */
  async publish(
    document: string,
    by: string,
  ): Promise<{ version: TemplateVersion; isNew: boolean }> {
    const { store, registry, now, changed } = this.options;
    const template = await inTurns(checkedTemplate(document, registry));
    if (Array.isArray(template)) {
      throw new InvalidRequestError(template);
    }
    const { name, version } = template.metadata;
    const versions = async () =>
      (await this.all()).find(each => each.name === name)?.versions ?? [];
    const isNew =
      (await versions()).every(each => each.version < version) &&
      (await store.addVersion({ name, version, document }, by, now()));
    const known = await versions();
    const published = known.find(each => each.document === document);
    if (!published) {
      const highest = Math.max(...known.map(each => each.version));
      throw new ConflictError(
        `The template ${name} already has version ${highest}, and versions cannot be changed. Set metadata.version to ${
          highest + 1
        }.`,
      );
    }
    await changed();
    return { version: published, isNew };
  }

  /** @throws NotFoundError, InvalidRequestError unless it can be rolled out so */
  async checkRollout(
    name: string,
    rollout: TemplateRollout,
  ): Promise<KnownTemplate> {
    const template = (await this.all()).find(each => each.name === name);
    if (!template) {
      throw new NotFoundError(`There is no template ${name}.`);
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
    by: string,
  ): Promise<void> {
    const { store, now, changed } = this.options;
    const { rollout: previous, rolloutSource } = await this.checkRollout(
      name,
      rollout,
    );
    if (rolloutSource === 'configuration') {
      throw new ConflictError(
        `The roll-out of ${name} is defined in the configuration of this Backstage. Change it there.`,
      );
    }
    // A request that is sent twice must not lose the way back.
    if (!isDeepStrictEqual(rollout, previous)) {
      await store.setRollout(name, { rollout, previous }, by, now());
    }
    await changed();
  }

  /** Their waves have reached everybody. */
  async finish(templates: KnownTemplate[]): Promise<void> {
    for (const { name, wave } of templates.filter(each => !each.isFinished)) {
      await this.options.store.finish(name, wave);
    }
  }
}

function described(
  version: TemplateVersion,
  template: PipelineTemplate | DocumentError[],
): TemplateVersion {
  return Array.isArray(template)
    ? version
    : { ...version, ...template.metadata };
}
