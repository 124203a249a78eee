import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  CommitHit,
  FleetApi,
  VersionHit,
} from '@promotions/backstage-plugin-promotions-common';
import { renderOnEntity } from '../../__testUtils__/render';
import { VersionsPage } from './VersionsPage';

const hit: VersionHit = {
  pipeline: { id: 'p', name: 'api', entityRef: 'component:shop/api' },
  total: 3,
  freight: [
    {
      id: 'f',
      version: '1.4.2',
      artifacts: [],
      rejections: [],
      withdrawn: { at: '2026-01-01T00:00:00Z', reason: 'Tag deleted.' },
      places: [
        { stage: 'dev', environment: 'dev', state: 'runs' },
        { stage: 'eu', environment: 'prod', state: 'reported' },
        {
          stage: 'qa',
          environment: 'qa',
          state: 'ran',
          rolledBackByHand: true,
        },
      ],
    },
  ],
};

const findVersions: FleetApi['findVersions'] = async ({ search }) => ({
  items: search === '1.4.2' ? [hit] : [],
});

describe('VersionsPage', () => {
  it('searches for the term in the URL and hides the actions of a previous search', async () => {
    renderOnEntity(
      <VersionsPage />,
      {},
      {
        search: '?search=1.4.2',
        fleet: { findVersions, findCommits: async () => ({ items: [] }) },
      },
    );
    const row = (await screen.findByText('shop/api')).closest('tr');
    expect(row).toHaveTextContent('Running in dev');
    expect(row).toHaveTextContent('Rolled back by hand in qa');
    expect(row).toHaveTextContent('Reported by a target in eu (prod)');
    expect(row).toHaveTextContent(/Removed at source.*Tag deleted/);
    expect(row).toHaveTextContent('2 older versions');
    expect(screen.getByText('Reject everywhere')).toBeInTheDocument();

    await userEvent.type(screen.getByLabelText(/Version, commit/), '0{Enter}');
    await screen.findByText('No versions found');
    expect(screen.queryByText('Reject everywhere')).not.toBeInTheDocument();
  });

  it('shows the first version of a commit and the stages that run it', async () => {
    const commit: CommitHit = {
      pipeline: hit.pipeline,
      repository: 'https://git.example.com/api.git',
      commit: '9f2c1ab0'.repeat(5),
      subject: 'Fix <b>rounding</b>',
      at: '2026-01-01T00:00:00Z',
      first: { id: 'f', version: '1.4.2' },
      stages: [
        {
          stage: 'dev',
          environment: 'dev',
          state: 'included',
          versions: ['1.5.0'],
        },
        {
          stage: 'eu',
          environment: 'prod',
          state: 'missing',
          versions: ['1.4.1'],
        },
      ],
    };
    const findCommits = async () => ({ items: [commit] });
    renderOnEntity(
      <VersionsPage />,
      {},
      { search: '?search=rounding', fleet: { findVersions, findCommits } },
    );
    const row = (await screen.findByText('Fix <b>rounding</b>')).closest('tr');
    expect(row).toHaveTextContent('shop/api 1.4.2');
    expect(row).toHaveTextContent(/In dev.*runs 1.5.0/);
    expect(row).toHaveTextContent(/Not in eu \(prod\).*runs 1.4.1/);
    expect(screen.queryByText('Reject everywhere')).not.toBeInTheDocument();
  });
});
