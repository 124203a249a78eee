import { commitIn, git, Repositories } from '@promotions/testkit/git';
import { setTimeout as sleep } from 'node:timers/promises';
import { Stage, versionOf } from './recipe';

const EMPTY_TREE = '4b825dc642cb6eb9a060e54bf8d69288fbee4904';
const POLL_MS = 10;

export interface Overlay {
  tag: string;
  digest: string;
  /** When the git server received it, in epoch milliseconds. */
  at: number;
}

/** Follows the GitOps branch on the server's disk, without requests. */
export class Branch {
  head = EMPTY_TREE;
  onPush = () => {};
  readonly #history = new Map<string, Overlay[]>();
  #following?: Promise<void>;
  #isStopped = false;

  constructor(private readonly repositories: Repositories) {}

  async follow(): Promise<void> {
    await this.#update();
    this.#following = (async () => {
      while (!this.#isStopped) {
        await sleep(POLL_MS);
        await this.#update();
      }
    })();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#following;
  }

  /** Every state of an overlay since `follow`, oldest first. */
  history(component: string, stage: Stage): Overlay[] {
    return this.#history.get(`${component}/${stage}`) ?? [];
  }

  /** Returns when the overlay first had the version, or a newer one. */
  reachedAt(component: string, stage: Stage, version: number) {
    return this.history(component, stage).find(
      ({ tag }) => versionOf(tag) >= version,
    )?.at;
  }

  async commitUnrelatedChange(): Promise<void> {
    const before = this.head;
    await commitIn(this.repositories.directory('gitops'), {
      base: 'main',
      branch: 'main',
      files: { 'README.md': `${Date.now()}\n` },
      message: 'Fix a typo',
    });
    while (this.head === before) {
      await sleep(POLL_MS);
    }
  }

  async #update(): Promise<void> {
    const head = await this.repositories.resolve('gitops', 'main');
    if (!head || head === this.head) {
      return;
    }
    const at = Date.now();
    const patch = await git(['diff', '--unified=99', this.head, head], {
      cwd: this.repositories.directory('gitops'),
    });
    for (const file of patch.split(/^\+\+\+ b\//m)) {
      const folder = /^(.*)\/kustomization\.yaml/.exec(file)?.[1];
      const tag = /^[+ ] +newTag: ["']?([\d.]+)/m.exec(file)?.[1];
      const digest = /^[+ ] +digest: ["']?([\w:]+)/m.exec(file)?.[1];
      if (folder && tag && digest) {
        const earlier = this.#history.get(folder) ?? [];
        this.#history.set(folder, [...earlier, { tag, digest, at }]);
      }
    }
    this.head = head;
    this.onPush();
  }
}
