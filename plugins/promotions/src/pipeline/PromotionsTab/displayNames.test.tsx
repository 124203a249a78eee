import { screen, waitFor } from '@testing-library/react';
import { TestApiProvider } from '@backstage/frontend-test-utils';
import { DefaultEntityPresentationApi } from '@backstage/plugin-catalog';
import { entityPresentationApiRef } from '@backstage/plugin-catalog-react';
import { catalogApiMock } from '@backstage/plugin-catalog-react/testUtils';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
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

function openTab(api: FakePromotionsApi) {
  const presentation = DefaultEntityPresentationApi.create({
    catalogApi: catalogApiMock({ entities: [bob] }),
  });
  renderOnEntity(
    <TestApiProvider apis={[[entityPresentationApiRef, presentation]]}>
      <PromotionsTab />
    </TestApiProvider>,
    api,
  );
}

it.each<[string, Partial<Promotion>]>([
  [
    'Withdrawn by Bob Builder.',
    {
      abortRequestedBy: BOB,
      startedAt: undefined,
      outcome: { state: 'Aborted', message: 'Withdrawn by bob.' },
    },
  ],
  [
    "Aborted by bob. Cleanup failed. Step 'undo': HTTP 500",
    {
      abortRequestedBy: BOB,
      startedAt: ago(9),
      message: "Aborted by bob. Cleanup failed. Step 'undo': HTTP 500",
      cause: 'Aborted by bob. Cleanup failed. HTTP 500',
      outcome: {
        state: 'Aborted',
        message: "Aborted by bob. Cleanup failed. Step 'undo': HTTP 500",
      },
    },
  ],
  [
    'Tasks aborted by Bob Builder.',
    { outcome: { state: 'Failed', by: BOB, message: 'Tasks aborted by bob.' } },
  ],
  [
    'It failed. Rolled back by Bob Builder.',
    {
      outcome: {
        state: 'RolledBack',
        by: BOB,
        failure: 'It failed.',
        message: 'It failed. Rolled back by bob.',
      },
    },
  ],
])('says "%s" in the history', async (text, promotion) => {
  const api = new FakePromotionsApi(straightBoard());
  api.released = [makePromotion('prod', 'quiet-heron', promotion)];
  openTab(api);

  await waitFor(() => expect(document.body).toHaveTextContent(text));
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

    expect(
      await screen.findByText(`${word} by Bob Builder: No.`),
    ).toBeVisible();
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
