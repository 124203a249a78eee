import {
  Stage,
  parsePipelineDocument,
} from '@promotions/backstage-plugin-promotions-common';
import {
  stages,
  strategyRegistry,
  errorsOf,
} from '@promotions/testkit/snapshots';
import { effectiveConfig } from '@promotions/backstage-plugin-promotions-common/internal';
import { promotionSteps } from '../../pass/promotions';

const UPDATE =
  "repository: 'https://g.example.com/deploy', update: { path: prod/values.yaml, set: { image.tag: '${{ freight.version }}' } }";

function stageWith(promotion: string): Stage {
  const { pipelines, errors } = parsePipelineDocument(
    stages(`
      - name: prod
        targets: [{ name: eu }, { name: us }]
        promotion: { ${promotion} }
    `),
    strategyRegistry,
  );
  expect(errors).toBeUndefined();
  return pipelines![0].stages[0];
}

const stepsOf = (promotion: string) =>
  stageWith(promotion).promotion.steps.map(({ id, uses, with: config }) => ({
    id,
    uses,
    with: config,
  }));

describe('strategy expansion', () => {
  it('commit', () => {
    expect(stepsOf(`strategy: commit, ${UPDATE}`)).toEqual([
      {
        id: 'clone',
        uses: 'git-clone',
        with: { url: 'https://g.example.com/deploy', branch: 'main' },
      },
      {
        id: 'update',
        uses: 'yaml-update',
        with: {
          path: 'prod/values.yaml',
          set: { 'image.tag': '${{ freight.version }}' },
        },
      },
      {
        id: 'commit',
        uses: 'git-commit',
        with: { message: '${{ stage.name }}: ${{ freight.alias }}' },
      },
      { id: 'push', uses: 'git-push', with: {} },
    ]);
  });

  it('pull-request, with a branch per promotion', () => {
    const steps = stepsOf(
      `strategy: pull-request, branch: release, message: 'To ${'$'}{{ stage.name }}', ${UPDATE}`,
    );
    const branch =
      'promotions/${{ pipeline.name }}/${{ stage.name }}/${{ freight.alias }}-${{ promotion.id }}';
    expect(steps.map(({ id }) => id)).toEqual([
      'clone',
      'update',
      'commit',
      'push',
      'open-pr',
      'wait-for-pr',
    ]);
    expect(steps[0].with).toMatchObject({ branch: 'release' });
    expect(steps[2].with).toEqual({ message: 'To ${{ stage.name }}' });
    expect(steps[3].with).toEqual({ targetBranch: branch });
    expect(steps[4].with).toEqual({
      repository: 'https://g.example.com/deploy',
      sourceBranch: branch,
      targetBranch: 'release',
      title: 'To ${{ stage.name }}',
    });
    expect(
      stepsOf(`strategy: pull-request, merge: true, ${UPDATE}`).map(
        ({ id }) => id,
      ),
    ).toEqual([
      'clone',
      'update',
      'commit',
      'push',
      'open-pr',
      'merge-pr',
      'wait-for-pr',
    ]);
  });

  it('opens no pull request if nothing changed', () => {
    const { steps } = stageWith(`strategy: pull-request, ${UPDATE}`).promotion;
    expect(steps.map(step => step.if)).toEqual([
      undefined,
      undefined,
      undefined,
      undefined,
      'success() && outputs.commit.changed',
      'success() && outputs.commit.changed',
    ]);
  });

  it('notification', () => {
    expect(stepsOf("strategy: notification, to: 'group:default/ops'")).toEqual([
      {
        id: 'notify',
        uses: 'notify',
        with: {
          message:
            '${{ freight.version }} will be deployed to ${{ stage.name }}.',
          to: ['group:default/ops'],
        },
      },
    ]);
  });

  it.each(['commit', 'pull-request'])(
    '%s per target, with the target in the branch and message',
    strategy => {
      const stage = stageWith(
        `strategy: ${strategy}, forEachTarget: true, ${UPDATE}`,
      );
      const ids = promotionSteps(stage).map(({ id }) => id);
      expect(ids.filter(id => id.startsWith('push'))).toEqual([
        'push@eu',
        'push@us',
      ]);
      expect(stage.promotion.steps[2].with).toEqual({
        message: '${{ stage.name }} ${{ target.name }}: ${{ freight.alias }}',
      });
      expect(stage.promotion.steps[3].with).toEqual(
        strategy === 'commit'
          ? {}
          : {
              targetBranch:
                'promotions/${{ pipeline.name }}/${{ stage.name }}/${{ target.name }}/${{ freight.alias }}-${{ promotion.id }}',
            },
      );
    },
  );

  it.each([
    `strategy: commit, ${UPDATE}`,
    `strategy: pull-request, ${UPDATE}`,
    'strategy: notification',
  ])('supports `manual` with %s', promotion => {
    expect(stageWith(`${promotion}, manual: true`).promotion).toMatchObject({
      manual: true,
    });
    expect(stageWith(promotion).promotion).toMatchObject({ manual: false });
  });
});

describe('the title of commits and pull requests', () => {
  const titlesOf = (keys: string) => {
    const steps = promotionSteps(
      stageWith(`strategy: pull-request, ${UPDATE}, ${keys}`),
    );
    return steps
      .filter(({ uses }) => ['git-commit', 'git-open-pr'].includes(uses))
      .map(step => effectiveConfig(steps, step))
      .map(({ message, title }) => message ?? title);
  };

  it('is left to the steps by default', () => {
    expect(titlesOf('')).toEqual(Array(2).fill(undefined));
    expect(titlesOf('forEachTarget: true')).toEqual(Array(4).fill(undefined));
  });

  it('is the `message` of the document', () => {
    expect(titlesOf('message: Ship')).toEqual(['Ship', 'Ship']);
  });
});

describe('reports a strategy error when', () => {
  const errorsIn = (promotion: string, rest = '') =>
    errorsOf(
      stages(`
        - name: prod
          ${rest || 'description: none'}
          promotion: { ${promotion} }
      `),
      { registry: strategyRegistry },
    );

  it.each<[string, string, string[]]>([
    [
      'the strategy is unknown',
      `strategy: comit, ${UPDATE}`,
      [
        'spec.stages[0].promotion.strategy 8:30 Expected one of `pull-request`, `commit`, `notification`, `render` and `external`, but got `comit`. Did you mean `commit`?',
      ],
    ],
    [
      'a required field is missing',
      "strategy: commit, update: { path: a, set: { a: '1' } }",
      [
        'spec.stages[0].promotion.repository 8:18 Strategy `commit` requires the key `repository`.',
      ],
    ],
    [
      'a field belongs to another strategy',
      `strategy: commit, merge: true, to: 'user:a', ${UPDATE}`,
      [
        'spec.stages[0].promotion.merge 8:38 `merge` applies only to strategies `pull-request`, `render` and `external`, not to `commit`. Remove it, or choose another strategy.',
        'spec.stages[0].promotion.to 8:51 `to` applies only to strategy `notification`, not to `commit`. Remove it, or choose another strategy.',
      ],
    ],
    [
      'a merge option is set without merging',
      `strategy: pull-request, method: squash, ${UPDATE}`,
      [
        'spec.stages[0].promotion.method 8:44 `method` applies only with `merge: true`. Add that, or remove it.',
      ],
    ],
    [
      'nothing is changed',
      "strategy: commit, repository: 'https://g.example.com/a'",
      [
        'spec.stages[0].promotion.update 8:18 Strategy `commit` requires the key `update` or `kustomize`.',
      ],
    ],
    [
      'strategy fields are set without a strategy',
      'branch: main, steps: []',
      [
        'spec.stages[0].promotion.branch 8:20 `branch` applies only to strategies `pull-request`, `commit`, `render` and `external`. Add `strategy`, or remove it.',
      ],
    ],
    [
      'steps are also set',
      `strategy: commit, ${UPDATE}, steps: [{ uses: git-push }]`,
      [
        'spec.stages[0].promotion.steps 8:164 `strategy` and `steps` cannot be used together. Remove one of the two.',
      ],
    ],
    [
      'a field is invalid for its step',
      "strategy: commit, repository: 'https://g.example.com/a', message: '${{ nothing }}', update: { path: a, sets: {}, set: { a: '${{ parameters.x }}' } }",
      [
        expect.stringMatching(
          /^spec\.stages\[0\]\.promotion\.message 8:86 Unknown variable 'nothing'\./,
        ),
        'spec.stages[0].promotion.update.sets 8:123 Unknown key `sets`. Did you mean `set`? Valid keys: `path`, `format`, `set`, `create` and `document`.',
        expect.stringMatching(
          /^spec\.stages\[0\]\.promotion\.update\.set\.a 8:143 Unknown variable 'parameters'\./,
        ),
      ],
    ],
    [
      'a recipient is invalid',
      'strategy: notification, to: [ops]',
      [expect.stringMatching(/^spec\.stages\[0\]\.promotion\.to\[0\] 8:49 /)],
    ],
    [
      'forEachTarget is set without targets',
      `strategy: notification, forEachTarget: true`,
      [
        'spec.stages[0].promotion.forEachTarget 8:44 The stage has no targets, so its steps would never run. Add `targets`, or remove `forEachTarget`.',
      ],
    ],
    [
      'it uses `target` without forEachTarget',
      "strategy: notification, message: 'To ${{ target.name }}'",
      [
        expect.stringMatching(
          /^spec\.stages\[0\]\.promotion\.message 8:53 Unknown variable 'target'\./,
        ),
      ],
    ],
  ])('%s', (_, promotion, expected) => {
    expect(errorsIn(promotion)).toEqual(expected);
  });

  it('its steps are not installed', () => {
    const text = stages(`
      - name: prod
        promotion: { strategy: notification }
    `);
    expect(errorsOf(text)).toEqual([
      'spec.stages[0].promotion.strategy 7:30 Strategy `notification` requires the step `notify`, which is not installed. Ask an administrator to install its module.',
    ]);
  });

  it('its repository is not granted', () => {
    const text = stages(`
      - name: prod
        promotion: { strategy: commit, ${UPDATE} }
    `);
    const reach = {
      repository: (url: string) => `No grant for ${url}.`,
      url: () => undefined,
      secret: () => undefined,
    };
    expect(errorsOf(text, { registry: strategyRegistry, reach })).toEqual([
      'spec.stages[0].promotion.repository 7:50 No grant for https://g.example.com/deploy.',
    ]);
  });
});
