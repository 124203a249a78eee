import { registry } from '@promotions/testkit/snapshots';
import { parseGates, parseTimeWindows } from './parseGates';

const healthyInStaging = { stage: 'staging', type: 'Healthy', equals: 'True' };

describe('parseGates', () => {
  it('parses gates in the document format', () => {
    expect(
      parseGates(
        [
          { name: 'release', approval: { count: 2, from: ['group:Release'] } },
          {
            name: 'calendar',
            check: { uses: 'http', with: { url: 'https://c.example.com' } },
          },
          { name: 'healthy', condition: healthyInStaging },
        ],
        { registry },
      ),
    ).toStrictEqual({
      gates: [
        {
          kind: 'approval',
          name: 'release',
          count: 2,
          from: ['group:default/release'],
          preventSelfApproval: true,
        },
        {
          kind: 'check',
          name: 'calendar',
          uses: 'http',
          config: { url: 'https://c.example.com' },
          ttl: 300_000,
          timeout: 10_000,
          giveUpAfter: 3_600_000,
        },
        {
          kind: 'condition',
          name: 'healthy',
          ...healthyInStaging,
          for: 0,
          sameFreight: false,
        },
      ],
    });
  });

  it('accepts no gates', () => {
    expect(parseGates(undefined, { registry })).toEqual({ gates: [] });
    expect(parseGates([], { registry })).toEqual({ gates: [] });
  });

  it('reports all errors with their paths', () => {
    expect(
      gateErrors(
        [
          { wait: '15m' },
          { name: 'release', aproval: {} },
          { name: 'release', wait: 15 },
          { name: 'freeze/x', lock: 'database' },
          { name: 'all', check: { uses: 'htp' } },
          { name: 'two', wait: '1m', lock: 'database' },
          'soak',
        ],
        'promotions.policies[0].gates',
      ),
    ).toEqual([
      'promotions.policies[0].gates[1].aproval Unknown key `aproval`. Did you mean `approval`? Valid keys: `name`, `appliesTo`, `condition`, `expression`, `approval`, `window`, `wait`, `lock`, `dependency`, `check`, `noUpstreamFailure` and `verifiedIn`.',
      "promotions.policies[0].gates[2].wait '15' is not a duration. Add a unit, such as 15s, 15m or 15h.",
      'promotions.policies[0].gates[3].name `freeze/x` is not a valid name. Use at most 63 lowercase letters, digits and dashes, starting and ending with a letter or digit.',
      'promotions.policies[0].gates[6] Expected a map, but got text.',
      'promotions.policies[0].gates[0] A mandatory requirement needs a `name`, which identifies it for approvals and overrides.',
      'promotions.policies[0].gates[2].name Duplicate requirement `release`. Use another name.',
      'promotions.policies[0].gates[5].lock Another requirement already takes lock `database`. Remove one of them.',
      'promotions.policies[0].gates[4].check.uses Unknown condition source `htp`. Did you mean `http`?',
      'promotions.policies[0].gates[5] The requirement has 2 kinds: `wait` and `lock`. Use a separate entry in `gates` for each.',
    ]);
  });

  it.each([
    [{}, 'gates[0] A mandatory requirement needs a `name`'],
    ['soak', 'gates Expected a list, but got text.'],
    [null, undefined],
  ])('validates the top-level value %j', (value, error) => {
    expect(gateErrors(value)[0]?.slice(0, error?.length)).toBe(error);
  });

  it('coerces shorthand forms', () => {
    const typed = {
      name: ' release ',
      condition: { stage: 'dev', type: 'Version', in: 2, for: '1 h' },
    };
    const { gates } = parseGates(typed, { registry });
    expect(gates).toMatchObject([
      { name: 'release', in: ['2'], for: 3_600_000 },
    ]);
    expect(typed.condition.in).toBe(2);
    expect(gateErrors({ name: 'x', lock: 1.1 })).toEqual([
      'gates[0].lock Expected text, but got the number 1.1. Put it in quotes.',
    ]);
  });

  it('limits errors and rejects `__proto__`', () => {
    const many = Array.from({ length: 20_000 }, (_, i) => ({ [`k${i}`]: 1 }));
    expect(gateErrors(many).length).toBeLessThanOrEqual(101);
    const polluted = JSON.parse(
      '[{ "name": "a", "__proto__": { "wait": "1m" } }]',
    );
    expect(gateErrors(polluted).length).toBeGreaterThan(0);
  });
});

describe('parseTimeWindows', () => {
  it('parses windows in the format of a window gate', () => {
    expect(
      parseTimeWindows([
        { schedule: '0 16 * * 5', duration: '64h', timeZone: 'Europe/Berlin' },
        { from: '2026-12-23T00:00:00+01:00', to: '2027-01-02T00:00:00Z' },
        { from: '2026-12-23T00:00:00Z' },
      ]),
    ).toStrictEqual({
      windows: [
        {
          schedule: '0 16 * * 5',
          duration: 230_400_000,
          timeZone: 'Europe/Berlin',
        },
        { from: '2026-12-22T23:00:00.000Z', to: '2027-01-02T00:00:00.000Z' },
        { from: '2026-12-23T00:00:00.000Z' },
      ],
    });
  });

  it.each<[unknown, string[]]>([
    [undefined, ['windows A required value is missing.']],
    [[], ['windows At least one window is required.']],
    [
      [{}, { schedule: '0 16 * * 5' }],
      [
        'windows[0] The window is empty. Set `schedule` and `duration`, or `from` and `to`.',
        'windows[1] Missing `duration`. Add one, such as `8h`.',
      ],
    ],
    [
      [{ from: '2026-12-24T00:00:00Z', to: '2026-12-23T00:00:00Z' }],
      [
        'windows[0].to The window closes before it opens. Make `to` later than `from`.',
      ],
    ],
    [
      [{ schedule: '0 0 30 2 *', duration: '1h' }],
      [
        'windows[0].schedule Schedule `0 0 30 2 *` never matches a date. Change its day or month.',
      ],
    ],
    [
      [{ from: '2026-12-24' }],
      [
        'windows[0].from Missing time zone. Add an offset, as in `2026-12-24T18:00:00+01:00` or `2026-12-24T18:00:00Z`, or set `timeZone`.',
      ],
    ],
  ])('rejects %j', (value, expected) => {
    const { errors = [] } = parseTimeWindows(value);
    expect(errors.map(({ path, message }) => `${path} ${message}`)).toEqual(
      expected,
    );
  });
});

/** Returns each error as `path message`. */
function gateErrors(value: unknown, path?: string): string[] {
  const { errors = [] } = parseGates(value, { registry, path });
  return errors.map(error => `${error.path} ${error.message}`);
}
