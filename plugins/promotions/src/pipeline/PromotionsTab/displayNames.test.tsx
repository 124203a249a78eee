import { screen, waitFor } from '@testing-library/react';
import { TestApiProvider } from '@backstage/frontend-test-utils';
import { DefaultEntityPresentationApi } from '@backstage/plugin-catalog';
import { entityPresentationApiRef } from '@backstage/plugin-catalog-react';
import { catalogApiMock } from '@backstage/plugin-catalog-react/testUtils';
import { ReleaseOutcome } from '@promotions/backstage-plugin-promotions-common';
import { abortedBy } from '@promotions/backstage-plugin-promotions-backend/planner';
import { guardedBoard, straightBoard } from '../../__testUtils__/boards';
import {
  ago,
  BOB,
  makeDecision,
  makePromotion,
  makeRequirement,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../../__testUtils__/render';
import { PromotionsTab } from '.';

const bob = {
  apiVersion: 'backstage.io/v1alpha1',
  kind: 'User',
  metadata: { name: 'bob', namespace: 'default' },
  spec: { profile: { displayName: 'Bob Builder' } },
};

/** No response refers to this user. */
const uninvolved = { ...bob, metadata: { name: 'kyverno' } };

const release = {
  ...bob,
  kind: 'Group',
  metadata: { name: 'release', namespace: 'default' },
  spec: { profile: { displayName: 'Release Managers' } },
};

function openTab(api: FakePromotionsApi) {
  const presentation = DefaultEntityPresentationApi.create({
    catalogApi: catalogApiMock({ entities: [bob, uninvolved, release] }),
  });
  renderOnEntity(
    <TestApiProvider apis={[[entityPresentationApiRef, presentation]]}>
      <PromotionsTab />
    </TestApiProvider>,
    api,
  );
}

it.each<[string, ReleaseOutcome]>([
  [
    'Withdrawn by Bob Builder.',
    { state: 'Aborted', message: 'Withdrawn by bob.' },
  ],
  [
    'Aborted by Bob Builder. Cleanup failed.',
    { state: 'Aborted', message: `${abortedBy(BOB)} Cleanup failed.` },
  ],
  [
    'Overridden by jane and Bob Builder: bob is down.',
    { state: 'Failed', message: 'Overridden by jane and bob: bob is down.' },
  ],
  [
    'Rejected by kyverno. Rolled back by Bob Builder.',
    {
      state: 'RolledBack',
      message: 'Rejected by kyverno. Rolled back by bob.',
    },
  ],
  ['By Bob Builder.', { state: 'Failed', message: 'By bob.' }],
  [
    'No approval from the owner (Release Managers) or Bob Builder. Copied from release.',
    {
      state: 'Failed',
      message:
        'No approval from the owner (release) or bob. Copied from release.',
    },
  ],
])('says "%s" in the history', async (text, outcome) => {
  const api = new FakePromotionsApi(straightBoard());
  api.released = [
    makePromotion('prod', 'quiet-heron', {
      outcome,
      abortRequestedBy: BOB,
      requestedBy: 'group:default/release',
    }),
  ];
  openTab(api);

  expect(await screen.findByTitle(text)).toHaveTextContent(text);
});

it('names the user in the sentence of a finding', async () => {
  const hold = { stage: 'prod', origin: 'app', by: BOB, at: ago(5) };
  openTab(new FakePromotionsApi(guardedBoard({ holds: [hold] })));

  await waitFor(() =>
    expect(document.body).toHaveTextContent(/paused.* by Bob Builder/),
  );
});

it('names the user in the warning about a rolled-back version', async () => {
  const warning = {
    kind: 'rolledBack',
    stage: 'staging',
    by: BOB,
    reason: 'It leaks.',
    message: 'Rolled back in staging by bob: It leaks.',
  } as const;
  const suggestion = makeDecision('prod', 'calm-fox', [], {
    warnings: [warning],
  });
  openTab(new FakePromotionsApi(guardedBoard({ suggestion })));

  expect(
    await screen.findByText(/Rolled back in staging by Bob Builder: It leaks/),
  ).toBeVisible();
});

describe('a refusal', () => {
  const rejected = makeDecision('prod', 'calm-fox', [
    makeRequirement('rejected', {
      kind: 'rejected',
      status: 'Unmet',
      message: 'Rejected by bob: No.',
      details: { by: BOB, reason: 'No.' },
    }),
  ]);

  it.each([
    ['Rejected', { state: 'rejected' }],
    [
      'Declined',
      { state: 'declined', declined: { by: BOB, at: ago(1), comment: 'No.' } },
    ],
  ] as const)('of a request names the user: %s', async (word, request) => {
    const promotion = makePromotion('prod', 'calm-fox', {
      phase: 'Pending',
      message: `${word} by bob: No.`,
      request: { ...request, since: ago(1) },
    });
    const board = guardedBoard({ queue: [promotion], suggestion: rejected });
    openTab(new FakePromotionsApi(board));

    // The card and the history.
    await waitFor(() =>
      expect(screen.getAllByText(`${word} by Bob Builder: No.`)).toHaveLength(
        2,
      ),
    );
  });
});

it('names the user in the tooltip of a requirement', async () => {
  const suggestion = makeDecision('prod', 'calm-fox', [
    makeRequirement('freeze/year-end', {
      kind: 'freeze',
      status: 'Unmet',
      message: 'Frozen.',
      details: { freeze: { createdBy: BOB } },
    }),
  ]);
  openTab(new FakePromotionsApi(guardedBoard({ suggestion })));

  expect(
    await screen.findByTitle('Frozen. Created by Bob Builder.'),
  ).toBeVisible();
});
