import { artifactTerms } from '@promotions/backstage-plugin-promotions-common/internal';
import { TestEngine } from '@promotions/testkit/engine';
import { decision, freight, run } from '@promotions/testkit/fixtures';
import { Knex } from 'knex';
import { orderColumns } from '../../database/freight/freight';
import { isPostgres } from '../../database/sql/dialect';
import { TABLES } from '../../database/tables';
import { Row } from '../../database/tables/Table';

const HOUR = 3_600_000;
const STAGES = ['dev', 'staging', 'prod'];
const BY = 'user:default/rita';

/**
 * Inserts the rows that versions 1.0.1 to 1.0.<count> leave in dev, staging and
 * prod, one an hour until now. All are approved for prod. One in ten fails to
 * be promoted to dev, one in twenty is rejected after dev, and one in fifty is
 * rolled back in prod.
 */
export async function insertHistory(setup: TestEngine, count: number) {
  const tables = new Map<string, Row[]>();
  const add = (table: string, row: Row) => {
    const rows = tables.get(table) ?? [];
    tables.set(table, rows);
    rows.push(
      table === 'promotion_steps' ? row : { ...row, pipeline_id: setup.id },
    );
  };
  const timeOf = (n: number, minutes = 0) =>
    new Date(
      setup.clock.now.getTime() - (count + 1 - n) * HOUR + minutes * 60_000,
    ).toISOString();
  const failsInDev = (n: number) => n % 10 === 3;
  const isRejected = (n: number) => n % 20 === 6;

  for (let n = 1; n <= count; n++) {
    const version = freight(n, { createdAt: timeOf(n) });
    const { id } = version;
    add('freight', {
      ...TABLES.freight.toRow(version),
      ...orderColumns(version),
      has_terms: true,
    });
    for (const term of new Set(version.artifacts.flatMap(artifactTerms))) {
      add('freight_terms', { freight_id: id, term });
    }
    const stages = failsInDev(n) || isRejected(n) ? ['dev'] : STAGES;
    for (const [position, stage] of stages.entries()) {
      const key = `${n}${position}`.padStart(26, '0');
      const since = timeOf(n, position + 1);
      const leftAt = n < count ? timeOf(n + 1) : undefined;
      const place = { stage, freight: id };
      add('promotions', {
        ...TABLES.promotions.toRow({
          id: key,
          pipelineId: setup.id,
          stage,
          freight: [id],
          phase: failsInDev(n) ? 'Failed' : 'Succeeded',
          priority: 0,
          trigger: 'person',
          requestedBy: BY,
          createdAt: since,
          startedAt: since,
          finishedAt: since,
          decision: decision(stage, id),
        }),
        freight_key: id,
        plan: '{}',
        fence: 0,
      });
      if (failsInDev(n)) {
        continue;
      }
      add('promotion_steps', {
        promotion_id: key,
        position: 0,
        step_id: 'push',
        uses: 'git-push',
        state: 'Succeeded',
        attempts: 1,
        consecutive_errors: 0,
        left_outside: JSON.stringify([{ revision: key.padStart(40, 'c') }]),
      });
      const stay = { ...place, origin: 'app', since, leftAt, promotionId: key };
      add('stays', {
        ...TABLES.stays.toRow({ ...stay, current: !leftAt }),
        id: key,
      });
      add(
        'stage_runs',
        TABLES.runs.toRow(
          run(key, { ...place, startedAt: since, promotionId: key }),
        ),
      );
      add(
        'verifications',
        TABLES.verifications.toRow({
          ...place,
          verifiedAt: since,
          leftAt,
          longestSoakMs: 0,
        }),
      );
    }
    const record = { freight: id, by: BY, at: timeOf(n, 30) };
    if (isRejected(n)) {
      add('rejections', TABLES.rejections.toRow({ ...record, reason: 'CVE' }));
    } else if (!failsInDev(n)) {
      add(
        'approvals',
        TABLES.approvals.toRow({
          ...record,
          stage: 'prod',
          gate: 'release',
          decision: 'approve',
          plan: 'none',
        }),
      );
    }
    if (n % 50 === 20) {
      add(
        'rollback_marks',
        TABLES.rollbackMarks.toRow({
          ...record,
          stage: 'prod',
          promotionId: 'P',
        }),
      );
    }
  }
  for (const [table, rows] of tables) {
    await insertAll(setup.knex, table, rows);
  }
  if (isPostgres(setup.knex)) {
    await setup.knex.raw('analyze');
  }
}

/** Uses one parameter, because Knex is slow at formatting many. */
async function insertAll(knex: Knex, table: string, rows: Row[]) {
  const columns = Object.keys(rows[0]);
  const names = columns.map(name => `"${name}"`).join(', ');
  const source = isPostgres(knex)
    ? `${names} from json_populate_recordset(null::${table}, ?)`
    : `${columns
        .map(name => `value ->> '${name}'`)
        .join(', ')} from json_each(?)`;
  await knex.raw(`insert into ${table} (${names}) select ${source}`, [
    JSON.stringify(rows),
  ]);
}
