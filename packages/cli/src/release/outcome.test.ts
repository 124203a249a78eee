import { PromotionDetails } from '@promotions/backstage-plugin-promotions-common';
import { runningStep } from './outcome';

it('links to the CI job that the running step waits for', () => {
  const steps = [
    {
      index: 0,
      state: 'Succeeded',
      output: { jobUrl: 'https://ci.example/7' },
    },
    { index: 1, state: 'Running', name: 'Wait', message: 'Waiting.' },
  ];
  expect(runningStep({ steps } as PromotionDetails)).toBe(
    'Step 2 of 2 (Wait). Waiting. Job: https://ci.example/7',
  );
});
