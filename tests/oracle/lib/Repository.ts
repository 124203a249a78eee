import { BareRemote } from '@promotions/testkit/git';
import { parse } from 'yaml';
import { buildOverlay, overlayPath } from './manifests';
import { StageName } from './setup';

const MAX_COMMIT_ATTEMPTS = 3;

/** The GitOps repository of one service, read and edited without any code of the product. */
export class Repository {
  /** By commit and stage. */
  readonly #versions = new Map<string, string>();

  constructor(
    readonly remote: BareRemote,
    private readonly image: string,
  ) {}

  /** Returns the stage's version at each commit, oldest first. Times are in seconds since the epoch. */
  async readLog(stage: StageName) {
    const format = '--format=%H %ct';
    const log = await this.remote.served('log', '--reverse', format, 'main');
    const entries: Array<{ version: string; at: number }> = [];
    for (const line of log.split('\n')) {
      const [commit, time] = line.split(' ');
      const version = await this.#readVersion(stage, commit);
      entries.push({ version, at: Number(time) });
    }
    return entries;
  }

  /** Retries, because a promotion can move the branch at the same time. */
  async setVersion(stage: StageName, version: string): Promise<void> {
    const files = { [overlayPath(stage)]: buildOverlay(this.image, version) };
    for (let attempt = 1; ; attempt++) {
      try {
        await this.remote.commit(`Set ${stage} to ${version}`, files);
        return;
      } catch (error) {
        if (attempt === MAX_COMMIT_ATTEMPTS) {
          throw error;
        }
      }
    }
  }

  async #readVersion(stage: StageName, commit: string) {
    const key = `${commit} ${stage}`;
    if (!this.#versions.has(key)) {
      const overlay = parse(await this.remote.file(overlayPath(stage), commit));
      this.#versions.set(key, overlay.images[0].newTag);
    }
    return this.#versions.get(key)!;
  }
}
