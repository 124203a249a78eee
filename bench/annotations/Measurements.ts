import { displayVersion } from '@promotions/backstage-plugin-promotions-common/internal';
import { setTimeout as sleep } from 'node:timers/promises';
import { cpuSeconds } from '../company/processes';
import { STAGES } from '../company/recipe';
import { row } from '../company/report';
import { within } from '../company/wait';
import { Portal } from './Portal';
import { RequestCounts, Source } from './Source';

const TIMEOUT_SECONDS = 900;

/** The phases of the benchmark. Each prints its details, and returns its result. */
export class Measurements {
  /** Pipeline IDs by component. */
  readonly #pipelines = new Map<string, string>();

  constructor(
    private readonly portal: Portal,
    private readonly source: Source,
  ) {}

  async fillCatalog(): Promise<void> {
    await this.portal.startBackend({ promotions: false });
    await waitFor('The catalog', () => this.portal.isCatalogComplete());
  }

  /** Returns the seconds from the start of the process until the matrix is complete. */
  async start(nodeFlags: string[]): Promise<number> {
    const { portal } = this;
    const startedAt = process.uptime();
    const databaseCpu = cpuSeconds(portal.postgres.child.pid);
    await portal.startBackend({ promotions: true, nodeFlags });
    row('Until the backend has started', process.uptime() - startedAt, 's');
    row('CPU of the backend until then', cpuSeconds(portal.backend.pid), 's');
    const before = await this.source.countRequests(portal.backend);
    await waitFor('The matrix', () => this.#isMatrixComplete());
    const seconds = process.uptime() - startedAt;
    const { statements } = await portal.backend.call('counts');
    row('Until the matrix is complete', seconds, 's');
    row('CPU of the backend until then', cpuSeconds(portal.backend.pid), 's');
    row(
      'CPU of PostgreSQL',
      cpuSeconds(portal.postgres.child.pid) - databaseCpu,
      's',
    );
    row('SQL statements', statements);
    this.#printRequests(
      before,
      await this.source.countRequests(portal.backend),
    );
    return seconds;
  }

  async idle(seconds: number) {
    const { backend, postgres } = this.portal;
    const read = async () => ({
      ...(await backend.call('counts')),
      cpu: cpuSeconds(backend.pid),
      databaseCpu: cpuSeconds(postgres.child.pid),
      ...(await this.source.countRequests(backend)),
    });
    const before = await read();
    await sleep(seconds * 1000);
    const after = await read();
    const perSecond = (key: keyof typeof after) =>
      (after[key] - before[key]) / seconds;
    const cpuPercent = perSecond('cpu') * 100;
    const heapMb = await backend.call('liveHeapMb');
    row('CPU of the backend', cpuPercent, '%');
    row('CPU of PostgreSQL', perSecond('databaseCpu') * 100, '%');
    row('Live heap', heapMb, 'MB');
    row('SQL statements per second', perSecond('statements'));
    row('Probes per second', perSecond('probes'));
    const { singleRequests } = this.#printRequests(before, after);
    return { cpuPercent, heapMb, singleRequests };
  }

  /** Releases the components in sequence. Returns the seconds until the board shows each version. */
  async release(components: string[]): Promise<number[]> {
    const { portal, source } = this;
    const before = await source.countRequests(portal.backend);
    const delays = [];
    for (const component of components) {
      delays.push(await this.#release(component));
    }
    this.#printRequests(before, await source.countRequests(portal.backend));
    return delays;
  }

  #printRequests(before: RequestCounts, after: RequestCounts): RequestCounts {
    const requests = after.requests - before.requests;
    const singleRequests = after.singleRequests - before.singleRequests;
    row(`Requests to ${this.source.name}`, requests);
    row(`Of those, for single ${this.source.objects}`, singleRequests);
    return { requests, singleRequests };
  }

  async #release(component: string): Promise<number> {
    const startedAt = process.uptime();
    await this.source.release(component);
    const tag = this.source.getTag(component, 'dev');
    const isShown = async () => {
      const { stages, freight } = await this.portal.client.getBoard(
        this.#pipelines.get(component)!,
      );
      return freight.some(
        it =>
          it.id === stages[0].current[0]?.freight && displayVersion(it) === tag,
      );
    };
    await waitFor('The board', isShown, 100);
    return process.uptime() - startedAt;
  }

  /** Whether every stage is verified, with the version that the source reports. */
  async #isMatrixComplete(): Promise<boolean> {
    let cursor: string | undefined;
    let rows = 0;
    do {
      const page = await this.portal.client.getMatrix({ limit: 100, cursor });
      for (const { name, pipelineId, cells } of page.items) {
        this.#pipelines.set(name, pipelineId);
        const complete = cells
          .flatMap(it => it.stages)
          .filter(
            it =>
              it.state === 'verified' &&
              it.current[0]?.version === this.source.getTag(name, it.name),
          );
        if (complete.length < STAGES.length) {
          return false;
        }
      }
      rows += page.items.length;
      cursor = page.nextCursor;
    } while (cursor);
    return rows === this.source.components.length;
  }
}

/** Retries errors too: plugins can refuse each other's tokens until they have loaded the keys. */
async function waitFor(
  subject: string,
  isDone: () => Promise<boolean>,
  pauseMs = 2_000,
) {
  let cause: unknown;
  const attempt = () => isDone().catch(error => void (cause = error));
  if (!(await within(TIMEOUT_SECONDS, attempt, pauseMs))) {
    throw new Error(
      `${subject} is incomplete after ${TIMEOUT_SECONDS} seconds.`,
      { cause },
    );
  }
}
