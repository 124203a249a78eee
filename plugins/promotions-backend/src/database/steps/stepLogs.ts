import { LogLine, Page } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { decodeTime, monotonicFactory } from 'ulid';
import { keyIn } from '../sql/dialect';
import { readPage, toCursor } from '../sql/paging';
import { Millis, toIso, toMillis } from '../sql/rows';
import { NewLogLine, WorkRef } from '../types';

interface LogRow {
  id: string;
  work_id: string;
  position: number;
  attempt: number;
  at: Millis;
  level: LogLine['level'];
  message: string;
}

export interface LogLimits {
  /** Maximum number of lines per promotion or task. */
  logLines: number;
  /** Maximum number of characters per line. */
  logLineLength: number;
}

export const DEFAULT_LOG_LIMITS: LogLimits = {
  logLines: 10_000,
  logLineLength: 8_000,
};

function truncationNotice(lines: number): string {
  return `Log truncated after ${lines.toLocaleString('en')} lines.`;
}

export const LINES_PER_INSERT = 500;

/**
 * Appends lines up to the limit, followed by one truncation notice. IDs always
 * increase, even across processes with different clocks.
 */
export async function appendLog(
  tx: Knex,
  work: WorkRef,
  lines: NewLogLine[],
  { logLines, logLineLength }: LogLimits,
): Promise<void> {
  if (lines.length === 0) {
    return;
  }
  const [{ count, last }] = await tx<LogRow>('step_logs')
    .where({ work_id: work.id })
    .select<Array<{ count: Millis; last: string | null }>>(
      tx.raw('count(*) as count'),
      tx.raw('max(id) as last'),
    );
  const room = logLines - Number(count);
  if (room < 0) {
    return;
  }
  const accepted = lines.slice(0, room);
  if (lines.length > room) {
    const first = lines[room];
    accepted.push({
      ...first,
      level: 'warn',
      message: truncationNotice(logLines),
    });
  }
  const rows = withIds(accepted, last).map(({ id, step, ...line }) => ({
    id,
    work_id: work.id,
    position: step,
    attempt: line.attempt,
    at: toMillis(line.at),
    level: line.level,
    message: storable(line.message, logLineLength),
  }));
  for (let start = 0; start < rows.length; start += LINES_PER_INSERT) {
    await tx<LogRow>('step_logs').insert(
      rows.slice(start, start + LINES_PER_INSERT),
    );
  }
}

function withIds(lines: NewLogLine[], last: string | null): LogLine[] {
  const next = monotonicFactory();
  let time = last === null ? 0 : decodeTime(last) + 1;
  return lines.map(line => {
    time = Math.max(time, toMillis(line.at));
    return { ...line, id: next(time) };
  });
}

/**
 * Truncates the line and removes NUL characters, which the databases cannot
 * store.
 */
function storable(message: string, length: number): string {
  const text = message.replaceAll('\0', '');
  return text.length > length ? `${text.slice(0, length)}…` : text;
}

/**
 * Lists log lines, oldest first. `cursor` points after the last line of the
 * page, for polling later lines.
 */
export async function listLog(
  tx: Knex,
  work: WorkRef,
  query: { step?: number; limit: number; cursor?: string },
): Promise<Page<LogLine> & { cursor?: string }> {
  const select = tx<LogRow>('step_logs')
    .where({ work_id: work.id })
    .select('*');
  if (query.step !== undefined) {
    select.where({ position: query.step });
  }
  const page = await readPage(
    select,
    { columns: { id: 'string' }, direction: 'asc' },
    query,
    toLine,
  );
  const last = page.items.at(-1);
  const cursor = last ? toCursor([last.id]) : query.cursor;
  return { ...page, ...(cursor !== undefined && { cursor }) };
}

/** Returns all stored lines of a promotion or task, oldest first. */
export async function allLines(tx: Knex, workId: string): Promise<LogLine[]> {
  const rows = await tx<LogRow>('step_logs')
    .where({ work_id: workId })
    .orderBy('id')
    .select('*');
  return rows.map(toLine);
}

export async function deleteLines(tx: Knex, workIds: string[]): Promise<void> {
  await tx<LogRow>('step_logs')
    .where(keyIn(tx, 'work_id', workIds))
    .delete();
}

function toLine(row: LogRow): LogLine {
  return {
    id: row.id,
    step: row.position,
    attempt: row.attempt,
    at: toIso(row.at),
    level: row.level,
    message: row.message,
  };
}
