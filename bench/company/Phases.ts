import { setTimeout as sleep } from 'node:timers/promises';
import { percentile } from '../lib/measure';
import { Company } from './Company';
import { Load } from './Load';
import { catalogP99, Peers } from './peers';
import { cpuSeconds, memoryMb } from './processes';
import { tagOf } from './recipe';
import { aim, heading, limit, row } from './report';
import { VERSIONS } from './seed';
import { within } from './wait';

const COMMITS = 3;
/** The live heap that Promotions may add to a backend. */
const MAX_ADDED_MB = 150;
const BURST_FACTOR = 10;
/** The share of the burst after which a user rolls back. */
const ROLLBACK_AT = 0.8;

const mean = (values: number[]) =>
  values.reduce((sum, value) => sum + value, 0) / values.length;

/** The measurements on a running company. Each prints its results. */
export class Phases {
  readonly #memoryMb: number[] = [];
  #idleCpuPerSecond = NaN;

  /** @param timeoutSeconds - the longest wait for the backend to catch up */
  constructor(
    private readonly company: Company,
    private readonly load: Load,
    private readonly peers: Peers,
    private readonly timeoutSeconds: number,
  ) {
    const sample = () =>
      this.#memoryMb.push(memoryMb(company.backend.pid).current);
    setInterval(sample, 1_000).unref();
  }

  async start(): Promise<void> {
    heading('Start');
    const { company, load } = this;
    row('Time to catch up', await load.catchUp(this.timeoutSeconds), 's');
    const { passes, probes } = await company.backend.call('counts');
    row('Passes', passes);
    row('Probes', probes);
    row('Git processes', company.gitProcesses.count);
    row('CPU of the backend and git', cpuSeconds(company.backend.pid), 's');
    row('Peak memory', memoryMb(company.backend.pid).peak, 'MB', {
      name: 'without Promotions',
      value: this.peers.memory.peak,
    });
  }

  async idle(seconds: number): Promise<void> {
    heading(`Idle for ${seconds} s`);
    const size = this.company.components.length;
    const measure = await this.#startMeasuring();
    await sleep(seconds * 1000);
    const used = await measure();
    this.#idleCpuPerSecond = used.backendCpu / used.seconds;
    row(
      'Registry requests per image and minute',
      used.perIdleImage,
      '',
      limit(2),
    );
    row(
      'Requests per document and minute',
      (used.documentRequests / size / used.seconds) * 60,
    );
    row('Passes', used.passes);
    row('Git processes', used.gitProcesses);
    row('CPU of the backend and git', this.#idleCpuPerSecond * 100, '%');
    row('CPU of PostgreSQL', (used.databaseCpu / used.seconds) * 100, '%');
  }

  /** A periodic poll can coincide with a commit, so this prints medians. */
  async commit(): Promise<void> {
    const targets = this.load.argoCd.targets.length;
    heading(
      `Unrelated commits, each compared by ${targets} Applications, and then polled`,
    );
    const first = await this.#measureCommit();
    const later: Usage[] = [];
    while (later.length < COMMITS) {
      later.push(await this.#measureCommit());
    }
    const median = (key: keyof Usage) =>
      percentile(
        later.map(used => used[key]),
        50,
      );
    row('Git processes', median('gitProcesses'));
    row('Passes', median('passes'));
    row('CPU of the backend and git', median('backendCpu'), 's', {
      name: 'idling as long',
      value: this.#idleCpuPerSecond * median('seconds'),
    });
    row('CPU of PostgreSQL', median('databaseCpu'), 's');
    row('Duration of the measurement', median('seconds'), 's');
    row('First commit after the start: git processes', first.gitProcesses);
    row('Its passes', first.passes);
    row('Its CPU of the backend and git', first.backendCpu, 's');
    row('Its CPU of PostgreSQL', first.databaseCpu, 's');
    aim('An unrelated commit: git processes', median('gitProcesses'), '', 10);
    aim('An unrelated commit: passes', median('passes'), '', 0);
    aim(
      'CPU of the first commit after the start, to that of a later one',
      first.backendCpu / median('backendCpu'),
      '×',
      3,
    );
    row('Targets with a stale state', await this.load.countStaleTargets());
    // Like an open tab, that check makes the backend reread each pipeline's inputs.
    await this.load.catchUp(this.timeoutSeconds);
  }

  async #measureCommit(): Promise<Usage> {
    const measure = await this.#startMeasuring();
    await this.company.branch.commitUnrelatedChange();
    await this.load.catchUp(this.timeoutSeconds, 0);
    // An Application that has nothing to sync reports nothing, so the poll finds the commit.
    await this.company.pollRepository();
    await this.load.catchUp(this.timeoutSeconds);
    return measure();
  }

  async steady(everySeconds: number, seconds: number): Promise<void> {
    heading(`A new image every ${everySeconds} s, for ${seconds} s`);
    const { load, peers } = this;
    const { ms, result } = await catalogP99(this.company, async () => {
      const measure = await this.#startMeasuring();
      const releases = await load.pushImages(everySeconds, seconds);
      return { releases, used: await measure() };
    });
    const catchUp = await load.catchUp(this.timeoutSeconds);
    const times = await load.secondsToDev(result.releases);
    row(
      `Known version to commit in dev, p95 of ${times.length}`,
      percentile(times, 95),
      's',
      { name: 'one component', value: peers.singleSeconds },
    );
    row('Known version to commit in dev, median', percentile(times, 50), 's');
    row('Catalog response, p99', ms, 'ms', {
      name: 'without Promotions',
      value: peers.catalogMs,
    });
    row('The same', ms, 'ms', {
      name: 'without Promotions, with a busy cluster',
      value: peers.busyCatalogMs,
    });
    row('Time to catch up', catchUp, 's');
    this.#printLoad(result.used);
    const { backendCpu, seconds: duration } = result.used;
    row(
      'CPU above the backend without Promotions',
      (backendCpu / duration - peers.catalogCpu) * 100,
      '%',
    );
    row(
      'CPU per promotion',
      (backendCpu - peers.catalogCpu * duration) / (times.length * 2),
      's',
    );
    aim(
      'Known version to commit in dev, p95, to that of one component',
      percentile(times, 95) / peers.singleSeconds,
      '×',
      2,
    );
    aim(
      'Live heap, above that without Promotions',
      (await this.company.backend.call('liveHeapMb')) - peers.liveHeapMb,
      'MB',
      MAX_ADDED_MB,
    );
  }

  async burst(steadyEverySeconds: number, seconds: number): Promise<void> {
    const everySeconds = steadyEverySeconds / BURST_FACTOR;
    heading(`A new image every ${everySeconds} s, for ${seconds} s`);
    const { load } = this;
    const measure = await this.#startMeasuring();
    const rollingBack = sleep(seconds * ROLLBACK_AT * 1000).then(() =>
      this.#rollBack(seconds * (1 - ROLLBACK_AT) + this.timeoutSeconds),
    );
    const releases = await load.pushImages(everySeconds, seconds);
    const used = await measure();
    const catchUp = await load.catchUpCompletely(this.timeoutSeconds);
    const { backendCpu } = await measure();
    const rollback = await rollingBack;
    const p95 = percentile(await load.secondsToDev(releases), 95);
    row(`Known version to commit in dev, p95 of ${releases.length}`, p95, 's');
    row("A user's rollback, from request to commit", rollback.seconds, 's', {
      name: 'that p95',
      value: p95,
    });
    row('Releases that were waiting then', rollback.waiting);
    row('Of those, committed before the rollback', rollback.committedFirst);
    row('Time to catch up', catchUp, 's', limit(600));
    row('CPU per promotion', backendCpu / (releases.length * 2), 's');
    // Unless it has caught up, these are late and not necessarily lost.
    row('Images without a version', await load.countMissingVersions());
    row('Releases that are not in staging', load.pending('staging').length);
    row('Targets with a stale state', await load.countStaleTargets());
    this.#printLoad(used);
  }

  /** Returns a function that prints the results of all phases since this call. */
  async startTotals(): Promise<() => Promise<void>> {
    const measure = await this.#startMeasuring();
    return async () => {
      const { seconds, perIdleImage } = await measure();
      heading(`All phases, ${seconds.toFixed(0)} s`);
      row(
        'Registry requests per idle image and minute',
        perIdleImage,
        '',
        limit(2),
      );
      this.#printMemory();
    };
  }

  #printMemory(): void {
    const size = this.#memoryMb.length / 4;
    const means = [0, 1, 2, 3].map(n =>
      mean(this.#memoryMb.slice(n * size, (n + 1) * size)),
    );
    row('Peak memory', memoryMb(this.company.backend.pid).peak, 'MB');
    means.forEach((mb, n) =>
      row(
        `Mean memory in quarter ${n + 1}`,
        mb,
        'MB',
        n > 0 ? { name: 'the one before', value: means[n - 1] } : undefined,
      ),
    );
  }

  /** Rolls back production of the first component, which gets no new images. */
  async #rollBack(timeoutSeconds: number) {
    const { client, components, pipelines, branch } = this.company;
    const tag = tagOf(VERSIONS - 2);
    const waiting = this.load.pending('dev');
    const start = Date.now();
    await client.createPromotion(pipelines.get(components[0])!, {
      stage: 'prod',
      freight: tag,
      rollback: true,
    });
    const committedAt = () =>
      branch.history(components[0], 'prod').find(item => item.tag === tag)
        ?.at ?? Infinity;
    await within(timeoutSeconds, () => committedAt() < Infinity);
    return {
      seconds: (committedAt() - start) / 1000,
      waiting: waiting.length,
      committedFirst: waiting.filter(
        ({ component, version }) =>
          (branch.reachedAt(component, 'dev', version) ?? Infinity) <
          committedAt(),
      ).length,
    };
  }

  #printLoad(used: Usage): void {
    row('Reports per second', used.reports / used.seconds);
    row('Passes per minute', (used.passes / used.seconds) * 60);
    row('Git processes per minute', (used.gitProcesses / used.seconds) * 60);
    row(
      'CPU of the backend and git',
      (used.backendCpu / used.seconds) * 100,
      '%',
    );
    row('CPU of PostgreSQL', (used.databaseCpu / used.seconds) * 100, '%');
    row('Memory', memoryMb(this.company.backend.pid).current, 'MB');
  }

  /** Returns a function that returns the usage since this call. */
  async #startMeasuring(): Promise<() => Promise<Usage>> {
    const { company, load } = this;
    const read = async () => ({
      ...(await company.servers.call('requests')),
      ...(await company.backend.call('counts')),
      seconds: process.uptime(),
      backendCpu: cpuSeconds(company.backend.pid),
      databaseCpu: cpuSeconds(company.postgres.child.pid),
      gitProcesses: company.gitProcesses.count,
      reports: load.argoCd.reports,
    });
    const start = await read();
    return async () => {
      const end = await read();
      const seconds = end.seconds - start.seconds;
      const released = new Set(load.releases.map(item => item.component));
      const idle = company.components.filter(name => !released.has(name));
      const requests = ({ registryRequests }: typeof start) =>
        idle.reduce((sum, name) => sum + (registryRequests[name] ?? 0), 0);
      return {
        seconds,
        backendCpu: end.backendCpu - start.backendCpu,
        databaseCpu: end.databaseCpu - start.databaseCpu,
        gitProcesses: end.gitProcesses - start.gitProcesses,
        passes: end.passes - start.passes,
        reports: end.reports - start.reports,
        documentRequests: end.documentRequests - start.documentRequests,
        perIdleImage:
          ((requests(end) - requests(start)) / idle.length / seconds) * 60,
      };
    };
  }
}

/** Times are in seconds. */
interface Usage {
  seconds: number;
  backendCpu: number;
  databaseCpu: number;
  gitProcesses: number;
  passes: number;
  reports: number;
  documentRequests: number;
  /** Registry requests per minute for an image without a new version. */
  perIdleImage: number;
}
