import { screen } from '@testing-library/react';
import { renderOnEntity } from '../../__testUtils__/render';
import { Status } from './cells';

it.each([
  ['freeze', 'Ended'],
  ['policy', 'Deleted'],
] as const)('shows a deleted %s as %s', async (kind, label) => {
  const entry = { id: '1', at: '2026-01-01T00:00:00Z', environments: [], kind };
  renderOnEntity(<Status entry={{ ...entry, outcome: 'Deleted' }} />, {});
  expect(await screen.findByText(label)).toBeVisible();
});
