import { ACTIONS } from '@promotions/backstage-plugin-promotions-common/internal';
import { promotionsTranslationRef } from '../translation';

/** Names of keys in the API, for which pages have another word. */
const KEY_NAMES = /\b(freights?|gates?|holds?)\b/i;

/** Words that pages no longer use, each with its replacement. */
const REPLACED: Array<[RegExp, string]> = [
  [/approvals page/i, 'Needs my approval'],
  [/\b(deployment and|abort) checks\b/i, 'verification or tasks'],
  [/\bqueued\b/i, 'waiting'],
  [/desired state/i, 'what git has'],
  [/\bbypass/i, 'override'],
  [/until lifted/i, 'until ended'],
  [/\b(revoke|undo)\b/i, 'withdraw'],
  [/^Delay:/, 'Wait:'],
  [/pass-through/i, 'Deploys nothing'],
  [/^Writes$/, 'what the step changes'],
  [/\w\(\)/, 'words instead of a function name'],
];

const messages = (
  promotionsTranslationRef as unknown as {
    getDefaultMessages(): Record<string, string>;
  }
).getDefaultMessages();

const withoutCode = (text: string) => text.replace(/{{.*?}}|`.*?`/g, '');

it('keeps released keys that no page uses any longer', () => {
  expect(Object.keys(messages)).toEqual(
    expect.arrayContaining([
      'decisionTimes.nextChange',
      'fleetAttention.myFailures',
      'run.answer',
      'stageCard.reviewOf',
    ]),
  );
});

it('says version, requirement and paused automation instead of the names of keys', () => {
  expect(Object.keys(messages).length).toBeGreaterThan(0);
  expect(
    Object.entries(messages).filter(([, text]) =>
      KEY_NAMES.test(withoutCode(text)),
    ),
  ).toEqual([]);
});

it.each(REPLACED)('replaces %s with "%s"', word => {
  // Pages show the backend's advice untranslated.
  const all = [...Object.entries(messages), ...Object.entries(ACTIONS)];

  expect(all.filter(([, text]) => word.test(withoutCode(text)))).toEqual([]);
});
