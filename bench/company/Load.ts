import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { Company } from './Company';
import { tagOf } from './recipe';
import { VERSIONS } from './seed';
import { SimulatedArgoCd } from './SimulatedArgoCd';
import { forEachLimited, within } from './wait';

/** The backend is quiet once it has shown no activity for this long. */
const QUIET_MS = 3_000;

export interface PublishedVersion {
  component: string;
  version: number;
}

function imageTagOf(freight?: Freight): string | undefined {
  const artifact = freight?.artifacts[0];
  return artifact?.kind === 'image' ? artifact.tag : undefined;
}

/** The images that CI pushes and the reports of Argo CD, and their results. */
export class Load {
  readonly releases: PublishedVersion[] = [];

  private constructor(
    private readonly company: Company,
    private readonly components: string[],
    readonly argoCd: SimulatedArgoCd,
  ) {}

  /**
   * Starts the company's backend, and Argo CD.
   *
   * @param components - those that get new images, in rotation
   */
  static async start(
    company: Company,
    components: string[],
    nodeFlags?: string[],
  ): Promise<Load> {
    // Applications exist before the backend starts, but notifications need it.
    const early =
      company.mode === 'watched' ? await company.startArgoCd() : undefined;
    await company.startBackend({ promotions: true, nodeFlags });
    await company.findPipelines();
    const argoCd = early ?? (await company.startArgoCd());
    return new Load(company, components, argoCd);
  }

  /** Pushes the next image, and sends the registry's webhook. */
  async pushImage(): Promise<PublishedVersion> {
    const { company, components, releases } = this;
    const component = components[releases.length % components.length];
    const version = VERSIONS + Math.floor(releases.length / components.length);
    const release = { component, version };
    releases.push(release);
    await company.images(component).image(tagOf(version));
    await company.sendRegistryWebhook(component);
    return release;
  }

  /** Pushes images on schedule, however slow the backend is. */
  async pushImages(
    everySeconds: number,
    seconds: number,
  ): Promise<PublishedVersion[]> {
    const count = Math.ceil(seconds / everySeconds);
    const pushes = Array.from({ length: count }, async (_, n) => {
      await sleep(n * everySeconds * 1000);
      return this.pushImage();
    });
    await sleep(seconds * 1000);
    return Promise.all(pushes);
  }

  /** Returns the releases that the stage does not have in git yet. */
  pending(
    stage: 'dev' | 'staging',
    releases = this.releases,
  ): PublishedVersion[] {
    return releases.filter(
      ({ component, version }) =>
        !this.company.branch.reachedAt(component, stage, version),
    );
  }

  /**
   * Returns the seconds from the creation of each version to its commit in dev,
   * or Infinity if there is no commit yet.
   */
  async secondsToDev(releases: PublishedVersion[]): Promise<number[]> {
    const seconds: number[] = [];
    for (const release of releases) {
      const { component, version } = release;
      const commitAt = this.company.branch.reachedAt(component, 'dev', version);
      const freight = await this.#findVersion(release);
      seconds.push(
        commitAt && freight
          ? (commitAt - Date.parse(freight.createdAt)) / 1000
          : Infinity,
      );
    }
    return seconds;
  }

  /**
   * Waits until every release is in staging, every target has reported, and the
   * backend is quiet. Returns the seconds until then, or Infinity at the limit.
   */
  catchUp(limitSeconds: number, quietMs = QUIET_MS): Promise<number> {
    return this.#awaitQuiet(limitSeconds, quietMs, { withQueues: true });
  }

  /** Like `catchUp`, without requests that would add to the backend's counts. */
  waitUntilQuiet(limitSeconds: number): Promise<number> {
    return this.#awaitQuiet(limitSeconds, QUIET_MS, { withQueues: false });
  }

  async #awaitQuiet(
    limitSeconds: number,
    quietMs: number,
    { withQueues }: { withQueues: boolean },
  ): Promise<number> {
    const start = Date.now();
    let busyAt = start;
    let previous = await this.#activity(withQueues);
    const isQuiet = await within(limitSeconds, async () => {
      const now = await this.#activity(withQueues);
      if (now.isBusy || !isDeepStrictEqual(now, previous)) {
        busyAt = Date.now();
      }
      previous = now;
      return Date.now() - busyAt > quietMs;
    });
    return isQuiet ? (busyAt - start) / 1000 : Infinity;
  }

  /** Like `catchUp`, and also waits until the API shows every version and report. */
  async catchUpCompletely(limitSeconds: number): Promise<number> {
    const start = process.uptime();
    for (;;) {
      const elapsed = process.uptime() - start;
      const seconds = elapsed + (await this.catchUp(limitSeconds - elapsed));
      if (
        seconds === Infinity ||
        (await this.countMissingVersions()) +
          (await this.countStaleTargets()) ===
          0
      ) {
        return seconds;
      }
    }
  }

  async countMissingVersions(): Promise<number> {
    let missing = 0;
    await forEachLimited(this.releases, 4, async release => {
      missing += (await this.#findVersion(release)) ? 0 : 1;
    });
    return missing;
  }

  /** Counts the targets whose card lacks the version that they run. */
  async countStaleTargets(): Promise<number> {
    const { client, components, pipelines, branch } = this.company;
    let stale = 0;
    await forEachLimited(components, 4, async component => {
      const board = await client.getBoard(pipelines.get(component)!);
      const targets = this.argoCd.targets.filter(
        it => it.component === component,
      );
      targets.forEach((target, index) => {
        const { state } = board.stages[index].targets[0];
        const freight = board.freight.find(({ id }) => id === state?.freight);
        const { tag } = branch.history(component, target.stage).at(-1)!;
        stale += imageTagOf(freight) === tag ? 0 : 1;
      });
    });
    return stale;
  }

  /**
   * The queues do not count running work, and the outbox also counts messages
   * that are due later. For those, only a change shows activity.
   */
  async #activity(withQueues: boolean) {
    if (!this.argoCd.isIdle || this.pending('staging').length > 0) {
      return { isBusy: true };
    }
    const { passes, events } = await this.company.backend.call('counts');
    const { queues } = withQueues
      ? await this.company.client.getHealth()
      : { queues: [] };
    return {
      isBusy: queues.some(({ name, waiting }) => name !== 'outbox' && waiting),
      outbox: queues.find(({ name }) => name === 'outbox')?.waiting,
      gitProcesses: this.company.gitProcesses.count,
      reports: this.argoCd.reports,
      passes,
      events,
    };
  }

  async #findVersion({ component, version }: PublishedVersion) {
    const { client, pipelines } = this.company;
    const { items } = await client.listFreight(pipelines.get(component)!, {
      limit: 100,
    });
    return items.find(freight => imageTagOf(freight) === tagOf(version));
  }
}
