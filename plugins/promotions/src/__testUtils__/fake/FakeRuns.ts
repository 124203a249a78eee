import {
  administrationPermissions,
  ArchivedRecord,
  EngineHealth,
  LogLine,
  LogPage,
  LogQuery,
  Page,
  RerunRequest,
  StageRun,
  StageRunDetails,
  TaskDetails,
} from '@promotions/backstage-plugin-promotions-common';
import { NotFoundError } from '@backstage/errors';
import { FakeClearances } from './FakeClearances';

/** In-memory stage runs, tasks and logs. */
export class FakeRuns extends FakeClearances {
  readonly runs = new Map<string, StageRunDetails>();
  readonly tasks = new Map<string, TaskDetails>();
  /** Keyed by promotion or task ID. */
  readonly logs = new Map<string, LogLine[]>();
  /** IDs of promotions and tasks whose logs have not ended. */
  readonly writing = new Set<string>();

  async getPromotionLog(
    promotionId: string,
    query?: LogQuery,
  ): Promise<LogPage> {
    return this.log(promotionId, query);
  }

  async getTaskLog(taskId: string, query?: LogQuery): Promise<LogPage> {
    return this.log(taskId, query);
  }

  async listRuns(): Promise<Page<StageRun>> {
    return { items: [...this.runs.values()] };
  }

  async getRun(runId: string): Promise<StageRunDetails> {
    const run = this.runs.get(runId);
    if (!run) {
      throw new NotFoundError(`There is no stage run ${runId}.`);
    }
    return run;
  }

  async rerun(runId: string, request: RerunRequest): Promise<StageRun> {
    const run = await this.getRun(runId);
    const again: StageRunDetails = {
      ...run,
      state: 'Progressing',
      round: run.round + 1,
      ...(request.phase !== 'promotionTasks' && { verification: 'Pending' }),
      promotionTasks: 'Pending',
      permissions: { rerun: [], abort: true },
    };
    this.runs.set(runId, again);
    return again;
  }

  async abortRun(runId: string): Promise<StageRun> {
    const run = await this.getRun(runId);
    const aborted: StageRunDetails = {
      ...run,
      state: 'Failed',
      abortedBy: this.me,
      message: 'Aborted by jane.',
      permissions: { rerun: ['verification'], abort: false },
    };
    this.runs.set(runId, aborted);
    return aborted;
  }

  async getTask(taskId: string): Promise<TaskDetails> {
    const task = this.tasks.get(taskId);
    if (!task) {
      throw new NotFoundError(`There is no task ${taskId}.`);
    }
    return task;
  }

  async listArchive(): Promise<Page<ArchivedRecord>> {
    return { items: [] };
  }

  /** Whether the user has the permissions that apply to no pipeline or stage. */
  isAdministrator = true;

  async listPermissions() {
    const granted = this.isAdministrator ? administrationPermissions : [];
    return { permissions: granted.map(({ name }) => name) };
  }

  async getHealth(): Promise<EngineHealth> {
    return { status: 'ok', at: new Date().toISOString(), queues: [] };
  }

  private log(
    work: string,
    { step, cursor, limit = 200 }: LogQuery = {},
  ): LogPage {
    const rest = (this.logs.get(work) ?? []).filter(
      line =>
        (step === undefined || line.step === step) &&
        (cursor === undefined || line.id > cursor),
    );
    const items = rest.slice(0, limit);
    return {
      items,
      cursor: items[items.length - 1]?.id ?? cursor,
      ended: !this.writing.has(work) && rest.length <= limit,
    };
  }
}
