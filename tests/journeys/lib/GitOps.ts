import { TestGithub } from '@promotions/testkit/github';
import { parse, stringify } from 'yaml';
import { ImageOverride, overlayPath, StageName, STAGES } from './manifests';
import { FIRST_VERSION } from './Service';

interface Overlay {
  images?: Array<ImageOverride & { name: string }>;
  replicas?: Array<{ name: string; count: number }>;
}

/** A commit on `main` that changed the image reference of a stage. */
export interface ImageChange {
  stage: StageName;
  commit: string;
  before: string;
  after: string;
  isByHand: boolean;
}

/** The GitOps repository, read and edited without any code of the product. */
export class GitOps {
  readonly #commitsByHand = new Set<string>();

  constructor(
    readonly github: TestGithub,
    private readonly image: string,
  ) {}

  async head(): Promise<string> {
    return (await this.github.repo.head('main'))!;
  }

  /** Returns what Kustomize renders for a stage. The commit defaults to the head. */
  async render(stage: StageName, commit?: string) {
    const { images, replicas } = await this.#overlay(stage, commit);
    const { newName = this.image, newTag, digest } = images?.[0] ?? {};
    const tag = newTag ?? (digest ? undefined : FIRST_VERSION);
    return {
      image: [newName, tag && `:${tag}`, digest && `@${digest}`].join(''),
      replicas: replicas?.[0].count ?? 1,
    };
  }

  /** Oldest first. */
  async imageChanges(): Promise<ImageChange[]> {
    const log = await this.github.repo.git(
      'rev-list',
      '--first-parent',
      'main',
    );
    const commits = log.split('\n').reverse();
    const changes: ImageChange[] = [];
    for (const [parent, commit] of commits.slice(1).entries()) {
      for (const stage of STAGES) {
        const { image: before } = await this.render(stage, commits[parent]);
        const { image: after } = await this.render(stage, commit);
        if (before !== after) {
          const isByHand = this.#commitsByHand.has(commit);
          changes.push({ stage, commit, before, after, isByHand });
        }
      }
    }
    return changes;
  }

  async commit(files: Record<string, string>, branch = 'main'): Promise<void> {
    this.#commitsByHand.add(await this.github.repo.commit(files, { branch }));
  }

  /** Changes keys of the overlay's image. `undefined` removes a key. */
  async editImage(stage: StageName, keys: ImageOverride, branch = 'main') {
    const head = await this.github.repo.head(branch);
    const overlay = await this.#overlay(stage, head);
    overlay.images = [{ name: this.image, ...overlay.images?.[0], ...keys }];
    await this.commit({ [overlayPath(stage)]: stringify(overlay) }, branch);
  }

  /** Also changes the formatting of the whole file. */
  async setReplicas(stage: StageName, count: number): Promise<void> {
    const overlay = await this.#overlay(stage);
    overlay.replicas = [{ name: 'web', count }];
    const text = stringify(overlay, { defaultStringType: 'QUOTE_DOUBLE' });
    await this.commit({ [overlayPath(stage)]: `# Scaled\n${text}` });
  }

  /** Reverts the last change of the stage's image. */
  async revert(stage: StageName): Promise<void> {
    const changes = await this.imageChanges();
    const { commit } = changes.filter(it => it.stage === stage).at(-1)!;
    const overlay = await this.#overlay(stage, `${commit}^`);
    await this.commit({ [overlayPath(stage)]: stringify(overlay) });
  }

  /** The newest pull request. */
  get pullRequest() {
    return this.github.repo.pulls.at(-1)!;
  }

  async merge(method: 'merge' | 'squash' = 'merge'): Promise<void> {
    const { pullRequest } = this;
    const { number, title } = pullRequest;
    // GitHub's default message of a squash.
    const message = method === 'squash' ? `${title} (#${number})` : title;
    const commit = await this.github.repo.merge(number, method, message);
    if (!commit) {
      throw new Error(`"${pullRequest.title}" has a conflict.`);
    }
    if (this.#commitsByHand.has(pullRequest.sha)) {
      this.#commitsByHand.add(commit);
    }
  }

  closePullRequest(): Promise<void> {
    return this.github.repo.close(this.pullRequest.number);
  }

  async #overlay(stage: StageName, commit?: string): Promise<Overlay> {
    const file = await this.github.server.repositories.file(
      'deploy',
      commit ?? (await this.head()),
      overlayPath(stage),
    );
    return parse(String(file!.content));
  }
}
