import { commitIn, git, Repositories } from '@promotions/testkit/git';
import { setTimeout as sleep } from 'node:timers/promises';
import { Stage, versionOf } from './recipe';

const EMPTY_TREE = '4b825dc642cb6eb9a060e54bf8d69288fbee4904';
const POLL_MS = 10;

export interface Overlay {
  tag: string;
  /** With the tag and the digest. */
  image: string;
  /** When the git server received it, in epoch milliseconds. */
  at: number;
}

/** Follows the GitOps branch on the server's disk, without requests. */
export class Branch {
  head = EMPTY_TREE;
  /** Receives the folders whose overlay has changed. */
  onPush = (_folders: Set<string>) => {};
  /** When the git server received each head. */
  readonly #receivedAt = new Map<string, number>();
  readonly #history = new Map<string, Overlay[]>();
  #following?: Promise<void>;
  /** When the last finished poll started. */
  #checkedAt = 0;
  #isStopped = false;

  constructor(private readonly repositories: Repositories) {}

  async follow(): Promise<void> {
    if (this.#following) {
      return;
    }
    await this.#update();
    this.#following = (async () => {
      while (!this.#isStopped) {
        await sleep(POLL_MS);
        const start = Date.now();
        await this.#update();
        this.#checkedAt = start;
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

  /** Returns the image of an overlay at a commit that was the head. */
  imageAt(target: { component: string; stage: Stage }, commit: string): string {
    const receivedAt = this.#receivedAt.get(commit)!;
    return this.history(target.component, target.stage).findLast(
      ({ at }) => at <= receivedAt,
    )!.image;
  }

  /** Unlike `head`, includes a push that has just ended. */
  async currentHead(): Promise<string> {
    const start = Date.now();
    while (this.#checkedAt <= start && !this.#isStopped) {
      await sleep(POLL_MS);
    }
    return this.head;
  }

  async commitUnrelatedChange(): Promise<void> {
    await commitIn(this.repositories.directory('gitops'), {
      base: 'main',
      branch: 'main',
      files: { 'README.md': `${Date.now()}\n` },
      message: 'Fix a typo',
    });
    await this.currentHead();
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
    const folders = new Set<string>();
    for (const file of patch.split(/^\+\+\+ b\//m)) {
      const folder = /^(.*)\/kustomization\.yaml/.exec(file)?.[1];
      const name = /^[+ ] +- name: ["']?([^\s"']+)/m.exec(file)?.[1];
      const tag = /^[+ ] +newTag: ["']?([\d.]+)/m.exec(file)?.[1];
      const digest = /^[+ ] +digest: ["']?([\w:]+)/m.exec(file)?.[1];
      if (folder && tag && digest) {
        const earlier = this.#history.get(folder) ?? [];
        const image = `${name}:${tag}@${digest}`;
        this.#history.set(folder, [...earlier, { tag, image, at }]);
        folders.add(folder);
      }
    }
    this.head = head;
    this.#receivedAt.set(head, at);
    this.onPush(folders);
  }
}
