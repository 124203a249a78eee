import { ChangeLogEntry } from '@promotions/backstage-plugin-promotions-common';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { openStored, readStored, releases, Stored } from './lib/stored';

type Row = Record<string, unknown>;

/** Returns the promotions that were archived. */
function archived({ rows }: Stored): Array<{ promotion: Row; steps: Row[] }> {
  return rows.archive
    .filter(({ kind }) => kind === 'promotion')
    .map(({ record }) => JSON.parse(String(record)));
}

/** Returns the commit of every push and merge, stored or archived. */
function pushedCommits(stored: Stored): string[] {
  const steps = [
    ...stored.rows.promotion_steps.map(({ uses, output }) => ({
      uses,
      output: JSON.parse(String(output)),
    })),
    ...archived(stored).flatMap(record => record.steps),
  ];
  return steps.flatMap(step => {
    const output = (step.output ?? {}) as Row;
    const isOnMain =
      step.uses === 'git-push'
        ? output.pushed && output.branch === 'main'
        : step.uses === 'git-wait-for-pr' && output.commit;
    return isOnMain ? [String(output.commit)] : [];
  });
}

describe.each(releases())('the change log of data stored by %s', release => {
  const stored = readStored(release);

  describeAnyDatabase('today', databases => {
    it('has every push, successful promotion and stored rule', async () => {
      const api = await openStored(await databases.createEmpty(), stored);

      const entries: ChangeLogEntry[] = [];
      let cursor: string | undefined;
      do {
        const { body } = await api.call('get', '/change-log').query({ cursor });
        entries.push(...body.items);
        cursor = body.nextCursor;
      } while (cursor);

      const commits = entries
        .filter(({ kind }) => kind !== 'outside')
        .flatMap(entry => entry.commits ?? []);
      const pushed = pushedCommits(stored);
      expect(pushed.length).toBeGreaterThan(5);
      expect(
        commits
          .filter(({ branch }) => branch === 'main')
          .map(({ commit }) => commit)
          .sort(),
      ).toEqual(pushed.sort());
      const anyText = expect.any(String);
      const promotions = [
        ...stored.rows.promotions,
        ...archived(stored).map(({ promotion }) => promotion),
      ];
      for (const row of promotions.filter(p => p.phase === 'Succeeded')) {
        expect(entries.find(({ id }) => id === row.id)).toMatchObject({
          stage: row.stage,
          environments: [row.environment ?? anyText],
          actor: row.requested_by ?? row.requestedBy,
          versions: [anyText],
        });
      }
      expect(entries.map(({ name }) => name)).toEqual(
        expect.arrayContaining(
          ['policies', 'freezes', 'environments', 'template_versions']
            .flatMap(table => stored.rows[table] ?? [])
            .map(({ name }) => name),
        ),
      );
    });
  });
});
