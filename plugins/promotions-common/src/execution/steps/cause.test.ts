import { failureCause } from './cause';

it.each([
  ["Step 'Bob's smoke': HTTP 500", 'HTTP 500'],
  ["Step 'a' in eu: Down. Step 'b' in us: Slow.", 'eu: Down. us: Slow.'],
  ['Aborted by sam.', 'Aborted by sam.'],
])('reads the cause of a row that stores only %s', (message, cause) => {
  expect(failureCause({ message })).toBe(cause);
});
