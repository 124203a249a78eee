/* eslint jest/expect-expect: ['warn', { assertFunctionNames: ['runJourney'] }] */
import { JOURNEY_TIMEOUT_MS, runJourney } from './lib/Journey';
import { SimulatedTarget } from './lib/SimulatedTarget';
import { playHarmlessEdits } from './stories/harmlessEdits';
import { playReverts } from './stories/reverts';

jest.setTimeout(JOURNEY_TIMEOUT_MS);

const target = SimulatedTarget.start;

it.concurrent('raises no alarm for edits that keep the version', () =>
  runJourney({ name: 'harmless', target }, playHarmlessEdits),
);

it.concurrent('follows production through reverts and pull requests', () =>
  runJourney({ name: 'revert', target }, playReverts),
);
