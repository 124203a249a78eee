import { SimulatedRepository } from '@promotions/testkit/github';
import { ImageRepository } from '@promotions/testkit/registry';

interface SourceCommit {
  hash: string;
  subject: string;
}

export interface Build {
  version: string;
  digest: string;
  /** All commits that the image contains, oldest first. */
  commits: SourceCommit[];
}

/** The version that every stage runs before the team adopts Promotions. */
export const FIRST_VERSION = '1.0.0';

/** The source repository of a service, and the images that its CI builds. */
export class Service {
  /** Oldest first. */
  readonly builds: Build[] = [];
  readonly image: string;
  readonly #images: ImageRepository;

  constructor(
    readonly name: string,
    private readonly source: { repo: SimulatedRepository; url: string },
    registryUrl: string,
  ) {
    this.image = `${new URL(registryUrl).host}/${name}`;
    this.#images = new ImageRepository(`${registryUrl}/v2/${name}`);
  }

  /** Creates a commit for each subject, and pushes an image of the last one. */
  async build(version: string, subjects: string[]): Promise<void> {
    const { repo, url } = this.source;
    const commits = [...(this.builds.at(-1)?.commits ?? [])];
    for (const subject of subjects) {
      const hash = await repo.commit({ code: subject }, { message: subject });
      commits.push({ hash, subject });
    }
    const { digest } = await this.#images.image(version, {
      labels: {
        'org.opencontainers.image.source': url,
        'org.opencontainers.image.revision': commits.at(-1)!.hash,
      },
    });
    this.builds.push({ version, digest, commits });
  }

  /** Undefined if the registry does not list the version. */
  buildOf(version: string): Build | undefined {
    return this.builds.find(build => build.version === version);
  }

  /** Returns the version that a container runtime pulls: a digest overrides the tag. */
  versionOf(image: string): string {
    const [name, digest] = image.split('@');
    return digest
      ? (this.builds.find(build => build.digest === digest)?.version ?? digest)
      : name.split(':').at(-1)!;
  }

  /** Returns the commits that a move ships or reverts, newest first, if both versions are listed. */
  changes(from: string, to: string) {
    const [before, after] = [from, to].map(it => this.buildOf(it)?.commits);
    if (!before || !after) {
      return undefined;
    }
    return after.length < before.length
      ? { direction: 'back', commits: before.slice(after.length).reverse() }
      : { direction: 'forward', commits: after.slice(before.length).reverse() };
  }
}
