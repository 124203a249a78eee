import { stages, errorsOf } from '@promotions/testkit/snapshots';

/** Builds a document with gates in `prod`, starting on line 9. */
const gates = (...lines: string[]) =>
  stages(
    [
      '- { name: dev, targets: [{ name: eu }] }',
      '- name: prod',
      '  gates:',
      ...lines.map(line => `  - ${line}`),
    ].join('\n'),
  );

/** Returns the errors without their common path prefix. */
const gateErrors = (...lines: string[]) =>
  errorsOf(gates(...lines)).map(error =>
    error.replace(/^spec\.stages\[1\]\.gates/, ''),
  );

describe('reports a gate error when', () => {
  it.each<[string, string[], unknown[]]>([
    [
      'its kind, or a key in it, is unknown',
      [
        '{ aproval: { count: 1 } }',
        '{ approval: { counts: 1 } }',
        '{ window: { allows: [{ schedule: "0 9 * * *", duration: 1h }] } }',
        '{ check: { use: http } }',
        '{ wait: { duration: 15m } }',
        '{ lock: { name: database } }',
        'approval',
      ],
      [
        '[0].aproval 9:11 Unknown key `aproval`. Did you mean `approval`? Valid keys: `name`, `appliesTo`, `condition`, `expression`, `approval`, `window`, `wait`, `lock`, `dependency`, `check`, `noUpstreamFailure` and `verifiedIn`.',
        '[1].approval.counts 10:23 Unknown key `counts`. Did you mean `count`? Valid keys: `count`, `from`, `preventSelfApproval` and `expiresAfter`.',
        '[2].window 11:11 The requirement has no windows. Add one to `allow` or `deny`.',
        '[2].window.allows 11:21 Unknown key `allows`. Did you mean `allow`? Valid keys: `allow`, `deny` and `timeZone`.',
        '[3].check.uses 12:18 Missing required key `uses`.',
        '[3].check.use 12:20 Unknown key `use`. Did you mean `uses`? Valid keys: `uses`, `with`, `expect`, `ttl`, `timeout` and `giveUpAfter`.',
        '[4].wait 13:17 Expected text, but got a map.',
        '[5].lock 14:17 Expected text, but got a map.',
        '[6] 15:9 Expected a map, but got text.',
      ],
    ],
    [
      'it has no kind or several kinds',
      ['{ name: nothing }', '{ wait: 15m, lock: database, approval: {} }'],
      [
        '[0] 9:9 The requirement has no kind. Add one of `condition`, `expression`, `approval`, `window`, `wait`, `lock`, `dependency`, `check`, `noUpstreamFailure` and `verifiedIn`.',
        '[1] 10:9 The requirement has 3 kinds: `approval`, `wait` and `lock`. Use a separate entry in `gates` for each.',
      ],
    ],
    [
      'its name is not unique',
      [
        '{ name: release, wait: 15m }',
        '{ name: release, lock: database }',
        '{ name: wait-4, wait: 1h }',
        '{ wait: 2h }',
        '{ name: soak, wait: 3h }',
        '{ name: freeze/easter, wait: 3h }',
      ],
      [
        '[1].name 10:17 Duplicate requirement `release`. Use another name.',
        '[3] 12:9 Duplicate requirement `wait-4`. Use another name.',
        '[4].name 13:17 The name `soak` is reserved for a built-in requirement. Choose another name.',
        '[5].name 14:17 `freeze/easter` is not a valid name. Use at most 63 lowercase letters, digits and dashes, starting and ending with a letter or digit.',
      ],
    ],
    [
      'an approval count is invalid or exceeds the approvers',
      [
        '{ approval: { count: 0 } }',
        '{ approval: { count: 1.5 } }',
        '{ approval: { count: two } }',
        '{ approval: { from: [] } }',
        "{ approval: { count: 3, from: ['user:ada', 'user:default/Ada', 'user:bob'] } }",
        "{ approval: { count: 2, from: ['user:ada'] } }",
        "{ approval: { count: 3, from: ['user:ada', 'group:release'] } }",
      ],
      [
        '[0].approval.count 9:30 A count of 0 requires no approval. Use at least 1, or remove the requirement.',
        '[1].approval.count 10:30 Expected a whole number, but got the number 1.5.',
        '[2].approval.count 11:30 Expected a number, but got text.',
        '[3].approval.from 12:29 The list is empty. Add users, groups or `owner`, or omit `from` to allow any user who may promote.',
        '[4].approval.count 13:30 `count` is 3, but `from` lists only 2 users. Use at most 2, or add approvers.',
        '[4].approval.from[1] 13:52 Duplicate approver `user:default/ada`. Remove it.',
        '[5].approval.count 14:30 `count` is 2, but `from` lists only 1 user. Use at most 1, or add approvers.',
      ],
    ],
    [
      'an approver is not a user or group',
      [
        '{ approval: { from: [release, owners, team/release] } }',
        "{ approval: { from: ['component:podinfo', 'group:a/b/c', 'group:', '', 'a b'] } }",
        '{ approval: { from: { owner } } }',
        '{ approval: { preventSelfApproval: 1, expiresAfter: 7 } }',
        '{ approval: { expiresAfter: 0s } }',
      ],
      [
        '[0].approval.from[0] 9:30 `release` must specify whether it is a user or a group. Use `group:default/release` or `user:default/release`.',
        '[0].approval.from[1] 9:39 `owners` must specify whether it is a user or a group. Did you mean `owner`?',
        '[0].approval.from[2] 9:47 `team/release` must specify whether it is a user or a group. Use `group:team/release` or `user:team/release`.',
        "[1].approval.from[0] 10:30 `component:podinfo` is not a user or group. Use a reference such as `group:default/release`, or `owner` for the entity's owner.",
        ...[
          '[1].approval.from[1] 10:51 `group:a/b/c`',
          '[1].approval.from[2] 10:66 `group:`',
          '[1].approval.from[3] 10:76 ``',
          '[1].approval.from[4] 10:80 `a b`',
        ].map(
          start =>
            `${start} is not a user or group reference. Use a reference such as \`group:default/release\`, or \`owner\` for the entity's owner.`,
        ),
        '[2].approval.from 11:29 Expected a list, but got a map. Start each item with `- `.',
        '[3].approval.preventSelfApproval 12:44 Expected `true` or `false`, but got the number 1.',
        "[3].approval.expiresAfter 12:61 '7' is not a duration. Add a unit, such as 7s, 7m or 7h.",
        '[4].approval.expiresAfter 13:37 `0s` is too short. The minimum is 1s.',
      ],
    ],
    [
      'a wait or lock is invalid',
      [
        '{ wait: 0 }',
        '{ wait: 0s }',
        '{ wait: soon }',
        '{ wait: 15 }',
        '{ wait: }',
        '{ lock: Shared Database }',
        "{ lock: '' }",
        '{ lock: database }',
        '{ lock: database }',
      ],
      [
        '[0].wait 9:17 `0` is too short. The minimum is 1s.',
        '[1].wait 10:17 `0s` is too short. The minimum is 1s.',
        expect.stringMatching(
          /^\[2\]\.wait 11:17 'soon' is not a duration\. Use a value/,
        ),
        "[3].wait 12:17 '15' is not a duration. Add a unit, such as 15s, 15m or 15h.",
        '[4].wait 13:11 Expected text, but the value is empty. Set a value, or remove the key.',
        '[5].lock 14:17 `Shared Database` is not a valid name. Use at most 63 lowercase letters, digits and dashes, starting and ending with a letter or digit.',
        '[6].lock 15:17 `` is not a valid name. Use at most 63 lowercase letters, digits and dashes, starting and ending with a letter or digit.',
        '[8].lock 17:17 Another requirement already takes lock `database`. Remove one of them.',
      ],
    ],
    [
      'a window is incomplete or invalid',
      [
        '{ window: {} }',
        '{ window: { allow: [], deny: [], timeZone: Europe/Berlin } }',
        '{ window: { deny: [{}] } }',
        "{ window: { allow: [{ schedule: '0 9 * * *' }, { duration: 8h }] } }",
        "{ window: { allow: [{ schedule: '0 9 * * *', duration: 8h, to: '2027-01-01T00:00:00Z' }] } }",
        "{ window: { allow: [{ schedule: '0 9 * * *', duration: 0h }] } }",
        "{ window: { allow: '0 9 * * *' } }",
      ],
      [
        '[0].window 9:11 The requirement has no windows. Add one to `allow` or `deny`.',
        '[1].window 10:11 The requirement has no windows. Add one to `allow` or `deny`.',
        '[2].window.deny[0] 11:28 The window is empty. Set `schedule` and `duration`, or `from` and `to`.',
        '[3].window.allow[0] 12:29 Missing `duration`. Add one, such as `8h`.',
        '[3].window.allow[1] 12:56 Missing `schedule`. Add one, such as `0 9 * * 1-5`.',
        '[4].window.allow[0] 13:29 A window cannot have both a schedule and `from` or `to`. Split it into two windows.',
        '[5].window.allow[0].duration 14:64 `0h` is too short. The minimum is 1s.',
        '[6].window.allow 15:28 Expected a list, but got text. Start each item with `- `.',
      ],
    ],
    [
      'a window has invalid times',
      [
        '{ window: { deny: [{ from: 2026-12-24T18:00:00Z, to: 2026-12-24T18:00:00Z }] } }',
        '{ window: { deny: [{ from: 2026-12-24T18:00:00Z, to: 2026-12-24T18:30:00+01:00 }] } }',
        '{ window: { deny: [{ from: 2026-12-24, to: 2026-12-25T00:00 }] } }',
        '{ window: { deny: [{ from: 2026-02-30T00:00:00Z }, { to: tomorrow }, { to: 2026 }] } }',
        '{ window: { deny: [{ from: 2026-03-29T02:30 }], timeZone: Europe/Berlin } }',
        '{ window: { deny: [{ from: 2026-03-29T02:30, timeZone: Europe/Berln }], timeZone: CEST } }',
      ],
      [
        '[0].window.deny[0].to 9:62 The window closes before it opens. Make `to` later than `from`.',
        '[1].window.deny[0].to 10:62 The window closes before it opens. Make `to` later than `from`.',
        '[2].window.deny[0].from 11:36 Missing time zone. Add an offset, as in `2026-12-24T18:00:00+01:00` or `2026-12-24T18:00:00Z`, or set `timeZone`.',
        '[2].window.deny[0].to 11:52 Missing time zone. Add an offset, as in `2026-12-24T18:00:00+01:00` or `2026-12-24T18:00:00Z`, or set `timeZone`.',
        '[3].window.deny[0].from 12:36 `2026-02-30T00:00:00Z` is not an ISO 8601 time. Use a value such as `2026-12-24T18:00:00Z` or `2026-12-24T18:00:00+01:00`.',
        '[3].window.deny[1].to 12:66 `tomorrow` is not an ISO 8601 time. Use a value such as `2026-12-24T18:00:00Z` or `2026-12-24T18:00:00+01:00`.',
        '[3].window.deny[2].to 12:84 `2026` is not an ISO 8601 time. Use a value such as `2026-12-24T18:00:00Z` or `2026-12-24T18:00:00+01:00`.',
        '[4].window.deny[0].from 13:36 `2026-03-29T02:30` does not exist in `Europe/Berlin`, because the clocks go forward at that time. Use another time, or add an offset.',
        "[5].window.deny[0].timeZone 14:64 Unknown time zone 'Europe/Berln'. Use an IANA name, such as Europe/Berlin or UTC.",
        "[5].window.timeZone 14:91 Unknown time zone 'CEST'. Use an IANA name, such as Europe/Berlin or UTC.",
      ],
    ],
    [
      'a schedule is invalid or matches no day',
      [
        "{ window: { allow: [{ schedule: '0 9 * *', duration: 8h }] } }",
        "{ window: { allow: [{ schedule: '0 0 9 * * 1-5', duration: 8h }] } }",
        "{ window: { allow: [{ schedule: '0 25 * * *', duration: 8h }] } }",
        '{ window: { allow: [{ schedule: every day, duration: 8h }] } }',
        '{ window: { allow: [{ schedule: 9, duration: 8h }] } }',
        "{ window: { deny: [{ schedule: '0 0 31 2,4,6 *', duration: 8h }] } }",
        "{ window: { deny: [{ schedule: '0 0 29 2 *', duration: 8h }] } }",
      ],
      [
        expect.stringMatching(
          /^\[0\]\.window\.allow\[0\]\.schedule 9:41 '0 9 \* \*' is not a schedule\. It has 4 fields\./,
        ),
        expect.stringMatching(/^\[1\].*schedule 10:41 .* It has 6 fields\./),
        expect.stringMatching(/^\[2\].*schedule 11:41 .* is not a schedule\./),
        expect.stringMatching(/^\[3\].*schedule 12:41 .* is not a schedule\./),
        expect.stringMatching(/^\[4\].*schedule 13:41 .* is not a schedule\./),
        '[5].window.deny[0].schedule 14:40 Schedule `0 0 31 2,4,6 *` never matches a date. Change its day or month.',
      ],
    ],
    [
      'its windows are never open',
      [
        "{ window: { deny: [{ schedule: '0 * * * *', duration: 1h }] } }",
        '{ window: { allow: [{ from: 2026-05-01T00:00:00Z, to: 2026-06-01T00:00:00Z }], deny: [{ to: 2026-07-01T00:00:00Z }] } }',
        "{ window: { allow: [{ schedule: '0 9 * * 1-5', duration: 8h }], deny: [{ schedule: '0 0 * * 1-5', duration: 1d }] } }",
        "{ window: { allow: [{ schedule: '0 9 * * 1-5', duration: 8h }], deny: [{ schedule: '0 0 * * 2-5', duration: 1d }] } }",
      ],
      ['[0].window 9:11', '[1].window 10:11', '[2].window 11:11'].map(
        place =>
          `${place} The requirement is never met, because \`deny\` covers every window in \`allow\`. Change the windows.`,
      ),
    ],
    [
      'a dependency is invalid',
      [
        '{ dependency: {} }',
        '{ dependency: { relation: dependson, stage: prod } }',
        "{ dependency: { relation: 'depends on', stage: Prod } }",
        '{ dependency: { relation: dependsOn, stage: prod, constraint: newest } }',
        '{ dependency: { relation: deploysAfter, stage: prod, constraint: [2] } }',
      ],
      [
        '[0].dependency.relation 9:23 Missing required key `relation`.',
        '[0].dependency.stage 9:23 Missing required key `stage`.',
        '[1].dependency.relation 10:35 Unknown relation `dependson`. Did you mean `dependsOn`?',
        '[2].dependency.relation 11:35 `depends on` is not a valid relation type. Use at most 63 letters, digits, dots, dashes and underscores, starting with a letter and ending with a letter or digit, such as `dependsOn`.',
        '[2].dependency.relation 11:35 Unknown relation `depends on`. Did you mean `dependsOn`?',
        '[2].dependency.stage 11:56 `Prod` is not a valid name. Use at most 63 lowercase letters, digits and dashes, starting and ending with a letter or digit.',
        '[3].dependency.constraint 12:71 `newest` is not a semantic version range. Use a range such as `^2.1.0`, `2.x` or `>=2.1.0 <3.0.0`.',
        '[4].dependency.constraint 13:74 Expected text, but got a list.',
      ],
    ],
    [
      'a check has an unknown source or invalid options',
      [
        '{ check: { uses: htp, with: { url: "${{ nothing }}" } } }',
        '{ check: { uses: http } }',
        "{ check: { uses: http, with: { url: 'https://${{ freight.alias }}', expct: 200 } } }",
        "{ check: { uses: http, with: { url: 'https://${{ outputs.token }}' } } }",
        "{ check: { uses: http, with: { url: 'https://${{ freight.' } } }",
        "{ check: { uses: http, with: { url: x }, expect: 'response.open ==' } }",
        "{ check: { uses: http, with: { url: x }, expect: 'body.open' } }",
        '{ check: { uses: http, with: { url: x }, ttl: 0s, timeout: 1, giveUpAfter: never } }',
        '{ check: { uses: http, with: { url: x }, timeout: 30s, giveUpAfter: 10s } }',
        '{ check: { uses: http, with: { url: x }, timeout: 2h } }',
      ],
      [
        '[0].check.uses 9:26 Unknown condition source `htp`. Did you mean `http`?',
        expect.stringMatching(/^\[0\]\.check\.with\.url 9:44 .*'nothing'/),
        '[1].check.with.url 10:18 Missing required key `url`.',
        '[2].check.with.expct 11:77 Unknown key `expct`. Did you mean `expect`? Valid keys: `url` and `expect`.',
        expect.stringMatching(/^\[3\]\.check\.with\.url 12:45 .*'outputs'/),
        expect.stringMatching(/^\[4\]\.check\.with\.url 13:45 ./),
        expect.stringMatching(/^\[5\]\.check\.expect 14:58 ./),
        expect.stringMatching(/^\[6\]\.check\.expect 15:58 .*'body'/),
        '[7].check.ttl 16:55 `0s` is too short. The minimum is 1s.',
        "[7].check.timeout 16:68 '1' is not a duration. Add a unit, such as 1s, 1m or 1h.",
        expect.stringMatching(
          /^\[7\]\.check\.giveUpAfter 16:84 'never' is not/,
        ),
        '[8].check.giveUpAfter 17:77 `giveUpAfter` (default: 1h) is shorter than `timeout` (default: 10s). Increase `giveUpAfter`.',
        '[9].check.timeout 18:59 `giveUpAfter` (default: 1h) is shorter than `timeout` (default: 10s). Increase `giveUpAfter`.',
      ],
    ],
    [
      'an expression is too long',
      [`{ expression: '${'1 + '.repeat(25_000)}1 == 1' }`],
      [
        '[0].expression 9:23 The expression has 100006 characters; the maximum is 4096.',
      ],
    ],
    [
      'noUpstreamFailure is not true',
      ['{ noUpstreamFailure: false }', "{ noUpstreamFailure: 'yes' }"],
      [
        '[0].noUpstreamFailure 9:30 `false` has no effect. Remove the requirement, or set `noUpstreamFailure: true`.',
        '[1].noUpstreamFailure 10:30 Expected `true`, but got `yes`.',
      ],
    ],
  ])('%s', (_, lines, expected) => {
    expect(gateErrors(...lines)).toEqual(expected);
  });

  it('noUpstreamFailure is used without upstream stages', () => {
    expect(
      errorsOf(
        stages(`
          - { name: dev, gates: [{ noUpstreamFailure: true }] }
          - name: hotfix
            freight: [{ origin: default, sources: { direct: true } }]
            gates: [{ noUpstreamFailure: true }]
          - { name: prod, gates: [{ noUpstreamFailure: true }] }
        `),
      ),
    ).toEqual(
      [
        'spec.stages[0].gates[0].noUpstreamFailure 6:30',
        'spec.stages[1].gates[0].noUpstreamFailure 9:17',
      ].map(
        place =>
          `${place} The stage has no upstream stage, so this requirement has no effect. Remove it, or list the upstream stages in \`freight\`.`,
      ),
    );
  });

  it('its check accesses a URL that is not granted', () => {
    const refusal = 'No grant for that.';
    const reach = {
      repository: () => undefined,
      url: (url: string) => (url.includes('granted') ? undefined : refusal),
      secret: () => undefined,
    };
    expect(
      errorsOf(
        gates(
          "{ check: { uses: http, with: { url: 'https://granted.example.com' } } }",
          "{ check: { uses: http, with: { url: 'https://other.example.com' } } }",
          // Only known at run time, and checked then.
          "{ check: { uses: http, with: { url: '${{ entity.metadata.name }}' } } }",
        ),
        { reach },
      ),
    ).toEqual([`spec.stages[1].gates[1].check.with.url 10:45 ${refusal}`]);
  });

  it('a stage has too many gates', () => {
    const many = Array.from({ length: 51 }, () => '{ wait: 1m }');
    expect(gateErrors(...many)).toEqual([
      ' 9:7 The number of items must be at most 50.',
    ]);
  });
});

it('rejects a condition that expires before its next poll', () => {
  const watch = (times: string) =>
    `- { type: A${times.replace(
      /\W/g,
      '',
    )}, uses: http, with: { url: x }, ${times} }`;
  expect(
    errorsOf(
      stages(
        [
          '- name: dev',
          '  conditions:',
          `    ${watch('every: 5m, ttl: 1m')}`,
          `    ${watch('ttl: 29s')}`,
          `    ${watch('ttl: 30s')}`,
          `    ${watch('every: 5m, ttl: 5m')}`,
          `    ${watch('ttl: 0s')}`,
        ].join('\n'),
      ),
    ).map(error => error.replace(/ \d+:\d+ /, ' ')),
  ).toEqual([
    'spec.stages[0].conditions[0].ttl The condition would expire before it is checked again. Set `ttl` to at least the value of `every` (`5m`).',
    'spec.stages[0].conditions[1].ttl The condition would expire before it is checked again. Set `ttl` to at least the value of `every` (`30s`).',
    'spec.stages[0].conditions[4].ttl `0s` is too short. The minimum is 1s.',
    'spec.stages[0].conditions[4].ttl The condition would expire before it is checked again. Set `ttl` to at least the value of `every` (`30s`).',
  ]);
});
