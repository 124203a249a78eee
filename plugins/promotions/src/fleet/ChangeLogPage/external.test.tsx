import { ChangeLogEntry } from '@promotions/backstage-plugin-promotions-common';
import { screen } from '@testing-library/react';
import { renderOnEntity } from '../../__testUtils__/render';
import { useTexts } from '../../texts/useTexts';
import { AllowedBy, ChangeCell } from './cells';
import { csvRows } from './csvRows';

const entry: ChangeLogEntry = {
  id: 'external-1',
  at: '2026-01-01T00:00:00Z',
  kind: 'outside',
  external: true,
  environments: ['production'],
  stage: 'prod',
  versions: ['1.1.0'],
  outcome: 'Changed',
  release: { state: 'Succeeded' },
  unmet: [{ gate: 'prod/ok', kind: 'approval', message: 'No approval.' }],
};

function LastCsvColumns() {
  return <p>{csvRows(useTexts(), [entry])[1].slice(-4, -2).join()}</p>;
}

it('shows the release of another tool, with its missing approval', async () => {
  renderOnEntity(
    <>
      <ChangeCell entry={entry} />
      <ChangeCell entry={{ ...entry, rollback: true }} />
      <AllowedBy entry={entry} />
      <LastCsvColumns />
    </>,
    {},
  );

  for (const text of [
    '1.1.0 to prod, deployed by another tool',
    'Rollback of prod to 1.1.0, deployed by another tool',
    'Approval missing',
    'true,prod/ok: No approval.',
  ]) {
    expect(await screen.findByText(text)).toBeVisible();
  }
});
