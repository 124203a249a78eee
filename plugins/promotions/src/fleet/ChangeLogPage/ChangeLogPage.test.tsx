import { NotAllowedError } from '@backstage/errors';
import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  ChangeLogEntry,
  ChangeLogQuery,
  FleetApi,
} from '@promotions/backstage-plugin-promotions-common';
import { renderOnEntity } from '../../__testUtils__/render';
import { ChangeLogPage } from './ChangeLogPage';

const promotion: ChangeLogEntry = {
  id: 'P1',
  at: '2026-08-01T10:00:00.000Z',
  kind: 'promotion',
  environments: ['production'],
  entityRef: 'component:default/shop',
  stage: 'prod',
  versions: ['1.4.2'],
  commits: [{ commit: 'abcdef1'.padEnd(40, '0') }],
  changeRequests: [{ number: '7', url: 'https://git.example.com/pull/7' }],
  actor: 'user:default/ada',
  reason: '=HYPERLINK("https://example.com")',
  approvals: [{ gate: 'payments/release', by: 'user:default/ben' }],
  overrides: [
    { gate: 'freeze/winter', by: 'user:default/sam', reason: 'Outage' },
  ],
  outcome: 'Aborted',
  release: { state: 'Aborted' },
};

const policy: ChangeLogEntry = {
  id: 'C1',
  at: '2026-07-01T10:00:00.000Z',
  kind: 'policy',
  environments: [],
  name: 'release',
  outcome: 'Changed',
  changes: [{ path: 'gates.managers.count', before: '2', after: '1' }],
  unknown: ['author'],
};

function renderLog(search: string, fleet: Partial<FleetApi> = {}) {
  const queries: ChangeLogQuery[] = [];
  const listChangeLog = async (query: ChangeLogQuery = {}) => {
    queries.push(query);
    return query.cursor
      ? { items: [policy] }
      : { items: [promotion], nextCursor: 'next' };
  };
  const getFleetChoices = async () => ({
    systems: [],
    domains: [],
    types: [],
    tags: [],
    environments: [{ name: 'staging' }, { name: 'production' }],
    owners: ['group:default/team'],
  });
  renderOnEntity(
    <ChangeLogPage />,
    {},
    { search, fleet: { listChangeLog, getFleetChoices, ...fleet } },
  );
  return queries;
}

const click = async (name: string | RegExp) =>
  userEvent.click(await screen.findByRole('button', { name }));

describe('ChangeLogPage', () => {
  it('shows who allowed a write, and how a rule changed', async () => {
    renderLog('');

    const write = await screen.findByRole('row', { name: /1\.4\.2 to prod/ });
    expect(write).toHaveTextContent(/shop.*#7.*abcdef1.*production.*ada/i);
    expect(write).toHaveTextContent(/benOverride by samAborted$/i);
    await click('Details');
    expect(write.nextElementSibling).toHaveTextContent(
      /ben gave approval for the requirement "release" of the policy paymentssam overrode the freeze winter: OutageReason: =HYPERLINK/i,
    );

    await click('Show more');
    const rule = await screen.findByRole('row', { name: /Policy release/ });
    expect(rule).toHaveTextContent(/AllUnknown/);
    await userEvent.click(
      within(rule).getByRole('button', { name: 'Details' }),
    );
    expect(rule.nextElementSibling).toHaveTextContent(
      /The author is not recorded.*gates.managers.count.*: 2.*: 1/,
    );
  });

  it('names a rollback, and shows how each release ended', async () => {
    const cases: Array<[Partial<ChangeLogEntry>, string, string]> = [
      [
        { release: { state: 'Promoting' }, rollback: true },
        'Rolling back',
        'info',
      ],
      [{ release: { state: 'Deploying' } }, 'Deploying', 'info'],
      [
        { release: { state: 'Failed', failedPhase: 'deploy' } },
        'Deployment failed',
        'danger',
      ],
      [
        { release: { state: 'RolledBack', failedPhase: 'deploy' } },
        'Rolled back',
        'warning',
      ],
      [
        { release: { state: 'Deploying', problem: 'unhealthy' } },
        'Unhealthy',
        'danger',
      ],
      [
        { release: { state: 'Verifying', problem: 'stalled' } },
        'Stalled',
        'warning',
      ],
      [{ release: { state: 'Superseded' } }, 'Superseded', 'neutral'],
    ];
    const items = cases.map(([fields], index) => ({
      ...promotion,
      ...fields,
      id: `P${index}`,
      outcome: 'Succeeded' as const,
    }));
    renderLog('', { listChangeLog: async () => ({ items }) });

    await screen.findByRole('row', { name: /Rollback of prod to 1\.4\.2/ });
    for (const [, label, tone] of cases) {
      expect(screen.getByText(label).closest('[data-tone]')).toHaveAttribute(
        'data-tone',
        tone,
      );
    }
    expect(screen.queryByText('Succeeded')).toBeNull();
  });

  it('requests the filters of the URL and the controls', async () => {
    const queries = renderLog(
      '?environment=staging&owner=group:default/gone&category=writes&range=custom&first=2026-07-01&last=2026-09-30',
    );

    await userEvent.type(
      await screen.findByLabelText('Component'),
      'shop{Enter}',
    );
    await click('Environment: staging');
    await userEvent.click(
      await screen.findByRole('option', { name: 'production' }),
    );

    await waitFor(() =>
      expect(queries.at(-1)).toMatchObject({
        environment: 'production',
        owner: 'group:default/gone',
        entityRef: 'component:shop',
        category: 'writes',
        from: '2026-07-01T00:00:00.000Z',
        to: '2026-10-01T00:00:00.000Z',
      }),
    );
  });

  it('exports all pages, with the status of the page and formulas as text', async () => {
    const files: Blob[] = [];
    const { createObjectURL, revokeObjectURL } = URL;
    URL.createObjectURL = blob => `#${files.push(blob as Blob)}`;
    URL.revokeObjectURL = () => {};
    const rolledBack: ChangeLogEntry = {
      ...promotion,
      outcome: 'Succeeded',
      release: { state: 'RolledBack' },
    };
    renderLog('', {
      listChangeLog: async ({ cursor } = {}) =>
        cursor
          ? { items: [policy] }
          : { items: [rolledBack], nextCursor: 'next' },
    });

    await click('Export CSV');
    await waitFor(() => expect(files).toHaveLength(1));
    Object.assign(URL, { createObjectURL, revokeObjectURL });

    const [header, ...rows] = (await files[0].text()).trim().split('\r\n');
    expect(header).toMatch(/^at,kind,environments,/);
    expect(header).toMatch(/,id,rollback,release\.state,/);
    expect(header).toMatch(/,status,external,unmet,train.id,train.title$/);
    expect(rows[0]).toMatch(/,P1,,RolledBack,.*,Rolled back,,,,$/);
    expect(rows).toEqual([
      expect.stringContaining(
        `"'=HYPERLINK(""https://example.com"")",user:default/ben (payments/release),user:default/sam (freeze/winter): Outage,Succeeded`,
      ),
      expect.stringContaining('gates.managers.count: 2 -> 1'),
    ]);
  });

  it('names the access that a refused user needs', async () => {
    renderLog('', {
      listChangeLog: () => Promise.reject(new NotAllowedError('Denied')),
    });

    expect(await screen.findByText(/read access to all/)).toBeInTheDocument();
  });
});
