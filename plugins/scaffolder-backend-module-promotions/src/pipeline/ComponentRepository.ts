import { UrlReaderService } from '@backstage/backend-plugin-api';
import { Entity, getEntitySourceLocation } from '@backstage/catalog-model';
import { InputError } from '@backstage/errors';
import { ScmIntegrationRegistry } from '@backstage/integration';
import {
  EntityFile,
  entityFile,
} from '@promotions/backstage-plugin-promotions-node';
import { posix } from 'node:path';

/** Reads the repository that contains a component's catalog file. */
export class ComponentRepository {
  readonly file: EntityFile;

  /**
   * @throws InputError if the component is not declared in such a repository
   */
  constructor(
    private readonly entity: Entity,
    private readonly sources: {
      integrations: ScmIntegrationRegistry;
      reader: UrlReaderService;
      token?: string;
    },
  ) {
    const file = entityFile({ ...entity }, sources.integrations);
    if (!file) {
      throw new InputError(
        `${entity.metadata.name} is not declared in a repository that Backstage has an integration for.`,
      );
    }
    this.file = file;
  }

  /** The URL in the format of the GitHub and GitLab publish actions. */
  get repoUrl(): string {
    const { host, pathname } = this.file.repository;
    const parts = pathname.replace(/^\/|\.git$/g, '').split('/');
    const repo = parts.pop()!;
    return `${host}?${new URLSearchParams({ owner: parts.join('/'), repo })}`;
  }

  /** Returns the path of a file next to the catalog file. */
  siblingPath(name: string): string {
    return posix.join(posix.dirname(this.file.path), name);
  }

  /**
   * Returns the `promotions/pipeline-ref` value for a file next to the catalog
   * file.
   */
  reference(name: string): string {
    const { integrations } = this.sources;
    const resolve = (base: string) =>
      integrations.resolveUrl({ url: `./${name}`, base });
    const url = resolve(this.file.url);
    // `dir:` is relative to the source location, which the author may have
    // overridden.
    return resolve(getEntitySourceLocation(this.entity).target) === url
      ? `dir:./${name}`
      : `url:${url}`;
  }

  /** @returns undefined if the file does not exist */
  async read(path: string): Promise<string | undefined> {
    const { integrations, reader, token } = this.sources;
    const url =
      path === this.file.path
        ? this.file.url
        : integrations.resolveUrl({ url: `/${path}`, base: this.file.url });
    try {
      const response = await reader.readUrl(url, { token });
      return (await response.buffer()).toString('utf8');
    } catch (error) {
      if (error instanceof Error && error.name === 'NotFoundError') {
        return undefined;
      }
      throw error;
    }
  }
}
