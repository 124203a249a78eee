import { displayVersion } from '@promotions/backstage-plugin-promotions-common/engine';
import { setTimeout as sleep } from 'node:timers/promises';
import { cpuSeconds } from '../company/processes';
import { STAGES } from '../company/recipe';
import { row } from '../company/report';
import { within } from '../company/wait';
import { Applications } from './Applications';
import { Portal } from './Portal';

const TIMEOUT_SECONDS = 900;

/** The phases of the benchmark. Each prints its details, and returns its result. */
export class Measurements {
  /** Pipeline IDs by component. */
  readonly #pipelines = new Map<string, string>();

  constructor(
    private readonly portal: Portal,
    private readonly applications: Applications,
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
    return seconds;
  }

  async idle(seconds: number) {
    const { backend, postgres } = this.portal;
    const read = async () => ({
      ...(await backend.call('counts')),
      cpu: cpuSeconds(backend.pid),
      databaseCpu: cpuSeconds(postgres.child.pid),
      requests: this.applications.api.requests.length,
    });
    const before = await read();
    await sleep(seconds * 1000);
    const after = await read();
    const perSecond = (key: keyof typeof after) =>
      (after[key] - before[key]) / seconds;
    const requests = this.applications.api.requests.slice(before.requests);
    const cpuPercent = perSecond('cpu') * 100;
    const heapMb = await backend.call('liveHeapMb');
    row('CPU of the backend', cpuPercent, '%');
    row('CPU of PostgreSQL', perSecond('databaseCpu') * 100, '%');
    row('Live heap', heapMb, 'MB');
    row('SQL statements per second', perSecond('statements'));
    row('Probes per second', perSecond('probes'));
    row('Requests to Argo CD', requests.length);
    return { cpuPercent, heapMb, requests };
  }

  /** Returns the seconds from a release until the board shows its version. */
  async release(component: string): Promise<number> {
    const startedAt = process.uptime();
    this.applications.release(component);
    const tag = this.applications.getTag(component, 'dev');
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

  /** Whether every stage is verified, with the version that its Application runs. */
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
              it.current[0]?.version ===
                this.applications.getTag(name, it.name),
          );
        if (complete.length < STAGES.length) {
          return false;
        }
      }
      rows += page.items.length;
      cursor = page.nextCursor;
    } while (cursor);
    return rows === this.applications.components.length;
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
