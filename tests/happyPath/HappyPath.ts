import { parseEntityRef } from '@backstage/catalog-model';
import {
  Board,
  PromotionsApi,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isProblem,
  NotificationKind,
} from '@promotions/backstage-plugin-promotions-common/internal';
import type { LogEntry } from '@promotions/testkit/backend';
import { until } from '../e2e/Demo';

/** Every other kind of notification is an alarm. */
const ORDINARY_KINDS: string[] = [
  'approval-wanted',
  'promotion-ended',
  'pipeline-message',
] satisfies NotificationKind[];

/** The places in which users and operators would see that something is wrong. */
export interface Surfaces {
  api: Pick<PromotionsApi, 'getHealth' | 'listPipelines' | 'getBoard'>;
  listNotifications(): Promise<Array<{ topic?: string; title: string }>>;
  readLog(): Promise<LogEntry[]>;
}

/**
 * Fails a test in which everything should go well, if anything else has happened.
 * Such a test only waits for its own results, so it would pass beside a false alarm.
 */
export class HappyPath {
  #isLeft = false;

  constructor(private readonly surfaces: Surfaces) {}

  /** Turns off all later checks, for a test that causes a problem on purpose. */
  leave(): void {
    this.#isLeft = true;
  }

  /**
   * Throws if there is a finding that needs a person, a warning, an alarm, or an
   * error in the log. Findings count while they last, and the rest since the start.
   *
   * @param expected - patterns of the error's lines that the test expects
   */
  async check(...expected: RegExp[]): Promise<void> {
    if (this.#isLeft) {
      return;
    }
    const { api, listNotifications, readLog } = this.surfaces;
    await this.#untilIdle();
    const lines: string[] = [];
    const { items } = await api.listPipelines({ limit: 100 });
    for (const { id, entityRef, document } of items) {
      const { name } = parseEntityRef(entityRef);
      const errors = document.errors.map(it => `warning: ${it.message}`);
      // A document that has never been valid has no board.
      const problems =
        errors.length > 0 ? errors : describeBoard(await api.getBoard(id));
      lines.push(...problems.map(line => `${name} ${line}`));
    }
    for (const { topic = '', title } of await listNotifications()) {
      if (!ORDINARY_KINDS.includes(topic)) {
        lines.push(`alarm ${topic}: ${title}`);
      }
    }
    lines.push(...describeLog(await readLog()));
    const unexpected = new Set(
      lines.filter(line => !expected.some(pattern => pattern.test(line))),
    );
    if (unexpected.size > 0) {
      throw new Error(
        ['Unexpected on a happy path:', ...unexpected].join('\n'),
      );
    }
  }

  /** Waits for the notifications that are still in the outbox. */
  async #untilIdle(): Promise<void> {
    // The backend caches its health, so the first response may be outdated.
    const start = new Date().toISOString();
    await until('the backend to be idle', async () => {
      const { at, queues } = await this.surfaces.api.getHealth();
      return at >= start && queues.every(({ waiting }) => waiting === 0);
    });
  }
}

function describeBoard({ stages, originNotes = [] }: Board): string[] {
  return [
    ...originNotes.filter(it => it.failed).map(it => `warning: ${it.message}`),
    ...stages.flatMap(({ name, findings = [], suggestion }) =>
      [
        ...findings
          .filter(it => it.needs !== 'nobody' || isProblem(it))
          .map(it => `${it.kind}: ${it.summary}`),
        ...(suggestion?.warnings ?? []).map(it => `warning: ${it.message}`),
        ...(suggestion?.setupWarning
          ? [`warning: ${suggestion.setupWarning}`]
          : []),
      ].map(line => `${name} ${line}`),
    ),
  ];
}

/** Other plugins warn of settings that a new app lacks, so only their errors count. */
function describeLog(entries: LogEntry[]): string[] {
  return entries
    .filter(({ level, plugin }) => level === 'error' || plugin === 'promotions')
    .map(({ level, plugin, message }) => `log ${plugin} ${level}: ${message}`);
}
