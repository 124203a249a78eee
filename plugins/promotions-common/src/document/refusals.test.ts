import { document, stages, errorsOf } from '@promotions/testkit/snapshots';

const dev = '- { name: dev }';

describe('reports a document error when', () => {
  it.each<[string, string, string[]]>([
    [
      'a key is unknown',
      stages(`
        - name: dev
          frieght: []
      `),
      [
        'spec.stages[0].frieght 7:7 Unknown key `frieght`. Did you mean `freight`? Valid keys: `name`, `description`, `labels`, `links`, `environment`, `freight`, `targets`, `requiredTargets`, `healthy`, `conditions`, `gates`, `promotion`, `verification`, `promotionTasks`, `failFast`, `progressDeadline` and `healthGracePeriod`.',
      ],
    ],
    [
      'the version or kind is wrong',
      'apiVersion: promotions/v1\nkind: Pipelin\nmetadata: { name: a }\nspec: { stages: [{ name: dev }] }\n',
      [
        'apiVersion 1:13 Expected `promotions/v1alpha1`, but got `promotions/v1`.',
        'kind 2:7 Expected `Pipeline`, but got `Pipelin`.',
      ],
    ],
    [
      'required keys are missing',
      'kind: Pipeline\nmetadata: {}\nspec:\n  stages:\n    - targets: [{}]\n',
      [
        'apiVersion 1:1 Missing required key `apiVersion`. Add `apiVersion: promotions/v1alpha1`.',
        'metadata.name 2:11 Missing required key `name`.',
        'spec.stages[0].name 5:7 Missing required key `name`.',
        'spec.stages[0].targets[0].name 5:17 Missing required key `name`.',
      ],
    ],
    [
      'a value has the wrong type',
      stages(`
        - name: dev
          labels: { risk: [1] }
          targets: dev
          healthy:
          promotion: { manual: maybe }
      `),
      [
        'spec.stages[0].labels.risk 7:23 Expected text, but got a list.',
        'spec.stages[0].targets 8:16 Expected a list, but got text. Start each item with `- `.',
        'spec.stages[0].healthy 9:7 Expected a list, but the value is empty. Set a value, or remove the key.',
        'spec.stages[0].promotion.manual 10:28 Expected `true` or `false`, but got text.',
      ],
    ],
    [
      'it has no stages',
      document('stages: []'),
      ['spec.stages 5:11 A pipeline needs at least one stage.'],
    ],
    [
      'requiredTargets is invalid',
      stages(`
        - { name: dev, targets: [{ name: a }], requiredTargets: 1.5 }
        - { name: qa, targets: [{ name: a }], requiredTargets: most }
      `),
      [
        'spec.stages[0].requiredTargets 6:61 Expected a whole number, but got the number 1.5.',
        'spec.stages[1].requiredTargets 7:60 Expected `any`, `all`, or a whole number of targets.',
      ],
    ],
    [
      'a name is invalid',
      stages(`
        - name: Dev Stage
        - name: constructor
      `),
      [
        'spec.stages[0].name 6:13 `Dev Stage` is not a valid name. Use at most 63 lowercase letters, digits and dashes, starting and ending with a letter or digit.',
        'spec.stages[1].name 7:13 `constructor` is reserved. Use another name.',
      ],
    ],
    [
      'names are duplicated',
      document(`
        origins: [{ name: app }, { name: app }]
        stages:
          - { name: dev, targets: [{ name: a }, { name: a }] }
          - { name: dev }
      `),
      [
        'spec.origins[1].name 5:36 Duplicate origin `app`. Use another name.',
        'spec.stages[0].targets[1].name 7:51 Duplicate target `a`. Use another name.',
        'spec.stages[1].name 8:15 Duplicate stage `dev`. Use another name.',
      ],
    ],
    [
      'steps or gates have duplicate names, including default ones',
      stages(`
        - name: dev
          gates:
            - { name: condition-2, expression: 'true' }
            - condition: { stage: dev, type: Healthy, equals: 'True' }
            - { name: soak, expression: 'true' }
          promotion:
            steps:
              - { uses: git-push, id: step-2 }
              - { uses: git-push }
              - { uses: git-push, id: step-2 }
      `),
      [
        'spec.stages[0].gates[1] 9:11 Duplicate requirement `condition-2`. Use another name.',
        'spec.stages[0].gates[2].name 10:19 The name `soak` is reserved for a built-in requirement. Choose another name.',
        'spec.stages[0].promotion.steps[1] 14:13 Duplicate step `step-2`. Use another id.',
        'spec.stages[0].promotion.steps[2].id 15:35 Duplicate step `step-2`. Use another id.',
      ],
    ],
    [
      'it requests an unknown origin or stage',
      document(`
        origins: [{ name: app }]
        stages:
          - { name: dev }
          - name: prod
            freight:
              - { origin: ap, sources: { stages: [staging, dve] } }
      `),
      [
        'spec.stages[1].freight[0].origin 10:21 Unknown origin `ap`. Did you mean `app`?',
        'spec.stages[1].freight[0].sources.stages[0] 10:45 Unknown stage `staging`. Available: `dev`. Add it to `spec.stages`.',
        'spec.stages[1].freight[0].sources.stages[1] 10:54 Unknown stage `dve`. Did you mean `dev`?',
      ],
    ],
    [
      'an origin or upstream stage is requested twice',
      stages(`
        ${dev}
        - name: prod
          freight:
            - { origin: default, sources: { stages: [dev, dev] } }
            - { origin: default, sources: { direct: true } }
      `),
      [
        'spec.stages[1].freight[0].sources.stages[1] 9:55 Duplicate entry `dev`. Remove it.',
        'spec.stages[1].freight[1].origin 10:21 The stage already requests origin `default`. Combine its sources into one request.',
      ],
    ],
    [
      'stages form a cycle',
      stages(`
        - { name: a, freight: [{ origin: default, sources: { stages: [c] } }] }
        - { name: b, freight: [{ origin: default, sources: { stages: [a] } }] }
        - { name: c, freight: [{ origin: default, sources: { stages: [b] } }] }
        - { name: d, freight: [{ origin: default, sources: { stages: [d] } }] }
      `),
      [
        'spec.stages[1].freight[0].sources.stages[0] 7:67 The stages form a cycle: a → b → c → a. Remove one of these requests.',
        'spec.stages[3].freight[0].sources.stages[0] 9:67 Stage `d` takes versions from itself. Use another stage.',
      ],
    ],
    [
      'an upstream stage does not request the origin',
      document(`
        origins: [{ name: app }, { name: config }]
        stages:
          - { name: dev, freight: [{ origin: app }] }
          - { name: prod, freight: [{ origin: config, sources: { stages: [dev] } }] }
      `),
      [
        'spec.stages[1].freight[0].sources.stages[0] 8:69 Stage `dev` does not request origin `config`, so it never has those versions. Request the origin there, or remove the stage from this list.',
      ],
    ],
    [
      'a condition gate has no comparison or unknown references',
      stages(`
        - { name: dev, targets: [{ name: eu }] }
        - name: prod
          gates:
            - condition: { stage: dve, type: Healthy, equals: 'True' }
            - condition: { stage: dev, type: Healthy, target: us, in: [] }
            - condition: { stage: dev, type: Healthy, for: 10m }
            - {}
            - { condition: { stage: dev, type: Healthy, matches: '(?=a)' }, expression: 'true' }
      `),
      [
        'spec.stages[1].gates[0].condition.stage 9:31 Unknown stage `dve`. Did you mean `dev`?',
        'spec.stages[1].gates[1].condition.target 10:59 Unknown target `us`. Available: `eu`. Add it to the stage.',
        'spec.stages[1].gates[1].condition.in 10:67 The list is empty, so the requirement can never be met. Add at least one status.',
        "spec.stages[1].gates[2].condition 11:11 The requirement has no comparison. Add one of `equals`, `notEquals`, `in` and `matches`, such as `equals: 'True'`.",
        'spec.stages[1].gates[3] 12:11 The requirement has no kind. Add one of `condition`, `expression`, `approval`, `window`, `wait`, `lock`, `dependency`, `check`, `noUpstreamFailure` and `verifiedIn`.',
        'spec.stages[1].gates[4] 13:11 The requirement has 2 kinds: `condition` and `expression`. Use a separate entry in `gates` for each.',
        expect.stringMatching(
          /^spec\.stages\[1\]\.gates\[4\]\.condition\.matches 13:62 .*\(\?=a\).* RE2 does not support lookarounds or backreferences\.$/,
        ),
      ],
    ],
    [
      'requiredTargets is out of range',
      stages(`
        - { name: dev, requiredTargets: 2, targets: [{ name: eu }] }
        - { name: prod, requiredTargets: 0 }
      `),
      [
        'spec.stages[0].requiredTargets 6:37 The stage requires 2 targets but has only 1 target. Use at most 1, or add targets.',
        'spec.stages[1].requiredTargets 7:38 The value must be at least 1.',
      ],
    ],
    [
      'a duration is invalid or has no effect',
      stages(`
        - name: dev
          freight: [{ origin: default, sources: { direct: true, requiredSoakTime: 30 } }]
          conditions:
            - { type: Healthy, uses: http, with: { url: 'https://a.example.com' }, every: 0s, timeout: soon }
      `),
      [
        'spec.stages[0].freight[0].sources.requiredSoakTime 7:61 A version that comes directly from its origin has no soak time. Remove the soak time, or list upstream stages in `stages`.',
        "spec.stages[0].freight[0].sources.requiredSoakTime 7:79 '30' is not a duration. Add a unit, such as 30s, 30m or 30h.",
        'spec.stages[0].conditions[0].every 9:87 `0s` is too short. The minimum is 1s.',
        expect.stringMatching(
          /^spec\.stages\[0\]\.conditions\[0\]\.timeout 9:100 .*soon.* is not a duration\. Use a value/,
        ),
      ],
    ],
    [
      'a step, condition source or freight source is unknown',
      document(`
        origins: [{ name: app, subscriptions: [{ gti: { url: x } }, {}, { git: { url: x }, image: {} }] }]
        stages:
          - name: dev
            conditions: [{ type: Healthy, uses: https }]
            promotion: { steps: [{ uses: 'task:set-image' }, { uses: git-clon }] }
      `),
      [
        'spec.origins[0].subscriptions[0].gti 5:44 Unknown version source `gti`. Did you mean `git`?',
        'spec.origins[0].subscriptions[1] 5:63 The subscription is empty. Configure one of `git`.',
        'spec.origins[0].subscriptions[2] 5:67 A subscription can have only one source. Split it into several subscriptions.',
        'spec.origins[0].subscriptions[2].image 5:86 Unknown version source `image`. Ask an administrator to install `@promotions/backstage-plugin-promotions-backend-module-oci`.',
        'spec.stages[0].conditions[0].uses 8:43 Unknown condition source `https`. Did you mean `http`?',
        'spec.stages[0].promotion.steps[0].uses 9:36 Unknown step bundle `set-image`. Add it to `spec.tasks`.',
        'spec.stages[0].promotion.steps[1].uses 9:64 Unknown step `git-clon`. Did you mean `git-clone`?',
      ],
    ],
    [
      "a source's configuration is invalid",
      document(`
        origins: [{ name: app, subscriptions: [{ git: { brnch: main } }] }]
        stages:
          - name: dev
            conditions:
              - { type: Healthy, uses: http }
      `),
      [
        'spec.origins[0].subscriptions[0].git.url 5:49 Missing required key `url`.',
        'spec.origins[0].subscriptions[0].git.brnch 5:51 Unknown key `brnch`. Did you mean `branch`? Valid keys: `url` and `branch`.',
        'spec.stages[0].conditions[0].with.url 9:11 Missing required key `url`.',
      ],
    ],
    [
      'conditions are duplicated, reserved or misspelled',
      stages(`
        - name: dev
          targets: [{ name: eu }]
          healthy: [Healthy, Healty, Healthy, Scanned]
          conditions:
            - { type: Healthy, uses: http, with: { url: x } }
            - { type: Healthy, uses: http, with: { url: x } }
            - { type: Healthy, uses: http, with: { url: x }, target: eu }
            - { type: Deployed, uses: http, with: { url: x }, target: us }
      `),
      [
        'spec.stages[0].healthy[1] 8:26 Unknown condition `Healty`. Did you mean `Healthy`?',
        'spec.stages[0].healthy[2] 8:34 Duplicate entry `Healthy`. Remove it.',
        'spec.stages[0].conditions[1].type 11:19 Duplicate condition `Healthy`. Use another type.',
        'spec.stages[0].conditions[3].type 13:19 The condition type `Deployed` is reserved by Promotions. Use another type.',
        'spec.stages[0].conditions[3].target 13:67 Unknown target `us`. Available: `eu`. Add it to the stage.',
      ],
    ],
    [
      'an expression is invalid or uses unknown names',
      stages(`
        - name: dev
          gates: [{ expression: 'freight.metadata.risk <' }, { expression: 'now > 3' }]
          promotion:
            vars: { a: '\${{ outputs.x }}' }
            steps:
              - { uses: git-clone, if: 'nonsense(', with: { url: '\${{ vars.a' } }
              - { uses: git-clone, with: { url: '\${{ nothing }}' } }
      `),
      [
        expect.stringMatching(
          /^spec\.stages\[0\]\.gates\[0\]\.expression 7:29 ./,
        ),
        expect.stringMatching(
          /^spec\.stages\[0\]\.gates\[1\]\.expression 7:72 .*'now'/,
        ),
        expect.stringMatching(
          /^spec\.stages\[0\]\.promotion\.vars\.a 9:20 .*'outputs'/,
        ),
        expect.stringMatching(
          /^spec\.stages\[0\]\.promotion\.steps\[0\]\.if 11:36 ./,
        ),
        expect.stringMatching(
          /^spec\.stages\[0\]\.promotion\.steps\[0\]\.with\.url 11:62 ./,
        ),
        expect.stringMatching(
          /^spec\.stages\[0\]\.promotion\.steps\[1\]\.with\.url 12:45 .*'nothing'/,
        ),
      ],
    ],
  ])('%s', (_, text, expected) => {
    expect(errorsOf(text)).toEqual(expected);
  });
});
