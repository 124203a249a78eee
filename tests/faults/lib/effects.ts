import type { TraceLine } from '../replica/FaultPoints';
import { Effect } from './EffectsServer';
import { Journey } from './journey';
import { TestCluster } from './TestCluster';
import { Report } from './Report';
import type { RunInfo } from './invariants';

const REQUEST = 'http: ';

/**
 * Effects whose request was about to be sent when the process was paused. A
 * process cannot detect a pause between its last lease check and the request,
 * so the request arrives late; its idempotency key marks it as a duplicate.
 */
function inFlightAtPause(trace: TraceLine[]): Set<string> {
  const pause = trace.find(({ fault }) => fault === 'pause');
  const before = trace.filter(
    ({ replica, at, label }) =>
      pause?.replica === replica && at <= pause.at && label.startsWith(REQUEST),
  );
  const arrived = (sent: TraceLine) =>
    before.some(
      ({ moment, label, occurrence }) =>
        moment === 'during' &&
        label === sent.label &&
        occurrence === sent.occurrence,
    );
  return new Set(
    before
      .filter(line => line.moment === 'before' && !arrived(line))
      .map(({ label }) => label.slice(REQUEST.length)),
  );
}

/** A database write of a step's state. */
interface StepRecord {
  /** When the database's response arrived. */
  at: number;
  sentAt: number;
  replica: string;
  state: string;
}

/** Compares the effects server's log with the recorded step states. */
export function checkEffects(
  cluster: TestCluster,
  report: Report,
  { pipeline, version }: Journey,
  { trace }: RunInfo,
  names: string[],
  stored: StoredSteps,
): string[] {
  const late = inFlightAtPause(trace);
  return names.flatMap(name => {
    const effects = cluster.effects.effects.filter(
      each =>
        each.pipeline === pipeline &&
        each.version === version &&
        each.name === name,
    );
    const keys = new Set(effects.map(({ key }) => key));
    report.checked('key');
    const problems: string[] = [];
    if (keys.size !== 1) {
      problems.push(
        `effect ${name}: ${effects.length} requests with ${keys.size} keys, expected one key`,
      );
    }
    if (late.has(name)) {
      return problems;
    }
    report.checked('again');
    report.checked('twice');
    const records = trace
      .filter(({ moment }) => moment === 'after')
      .flatMap(({ at, sentAt = at, replica, steps = [] }) =>
        steps
          .filter(
            ({ work, step }) => step === name && keys.has(`${work}/${step}`),
          )
          .map(({ state }) => ({ at, sentAt, replica, state })),
      )
      // A step's creation may be traced after another replica has started it.
      .filter(({ state }) => state !== 'Pending');
    return [
      ...problems,
      ...checkNotRepeated(
        name,
        effects,
        records.find(({ state }) => state === 'Succeeded')?.at ??
          unconfirmedCompletion(stored, keys, trace),
      ),
      ...checkNotConcurrent(name, effects, records),
    ];
  });
}

/**
 * Completion time of a step whose process was killed before the database
 * confirmed the write, so that the trace has no record of it.
 */
function unconfirmedCompletion(
  stored: StoredSteps,
  keys: Set<string>,
  trace: TraceLine[],
): number | undefined {
  return [...keys].some(key => stored.get(key) === 'Succeeded')
    ? (trace.find(({ fault }) => fault === 'kill')?.at ?? Infinity)
    : undefined;
}

function checkNotRepeated(
  name: string,
  effects: Effect[],
  completedAt: number | undefined,
): string[] {
  if (completedAt === undefined) {
    return [`effect ${name}: its step was never recorded as completed`];
  }
  const late = effects.filter(({ at }) => at > completedAt);
  return late.length === 0
    ? []
    : [
        `effect ${name}: repeated ${late.length} times after its step completed`,
      ];
}

/** Step states by idempotency key. */
export type StoredSteps = Map<string, string>;

/** Reads the final step states from the database. */
export async function readStoredSteps({
  database,
}: TestCluster): Promise<StoredSteps> {
  const { rows } = await database.raw(
    `select promotion_id || '/' || step_id as key, state from promotion_steps
     union all select task_id || '/' || step_id, state from task_steps`,
  );
  return new Map(
    rows.map(({ key, state }: { key: string; state: string }) => [key, state]),
  );
}

/**
 * Only the replica that last marked the step as running may cause its effect.
 */
function checkNotConcurrent(
  name: string,
  effects: Effect[],
  records: StepRecord[],
): string[] {
  const problems: string[] = [];
  for (const effect of effects) {
    // A silent connection can deliver the response to an old write after a
    // takeover.
    const owner = records
      .filter(({ at }) => at < effect.at)
      .sort((item, other) => item.sentAt - other.sentAt)
      .at(-1);
    if (owner?.replica !== effect.replica || owner.state !== 'Running') {
      problems.push(
        `effect ${name}: caused by ${effect.replica} while ${
          owner
            ? `${owner.replica} had the step ${owner.state}`
            : 'no replica had started the step'
        }`,
      );
    }
  }
  effects.forEach((effect, n) => {
    const next = effects[n + 1];
    if (
      next &&
      next.at < (effect.endedAt ?? Infinity) &&
      next.replica !== effect.replica
    ) {
      problems.push(
        `effect ${name}: requested by both replicas at the same time`,
      );
    }
  });
  return problems;
}
