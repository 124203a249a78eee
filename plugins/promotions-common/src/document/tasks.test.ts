import {
  MINUTE,
  document,
  registry,
  stages,
  errorsOf,
} from '@promotions/testkit/snapshots';
import { pipelineJsonSchema } from './jsonSchema';
import { parsePipelineDocument } from './parse';

const good = (text: string) => {
  const { pipelines, errors } = parsePipelineDocument(text, registry);
  expect(errors).toBeUndefined();
  return pipelines![0].stages[0];
};

describe('the tasks of a stage', () => {
  it('are parsed as single steps that block by default', () => {
    const stage = good(
      stages(`
        - name: dev
          targets: [{ name: eu }]
          verification:
            timeout: 20m
            tasks:
              - { uses: http, id: smoke, name: Smoke test, with: { url: 'https://a.example.com' } }
              - { uses: http, with: { url: '\${{ freight.id }}' }, blocking: false, retry: { limit: 2, timeout: 5m } }
          promotionTasks:
            - { uses: git-push, retry: { limit: 0 } }
      `),
    );
    expect(stage.verification).toEqual({
      timeout: 20 * MINUTE,
      tasks: [
        {
          id: 'smoke',
          name: 'Smoke test',
          blocking: true,
          steps: [
            {
              id: 'smoke',
              uses: 'http',
              name: 'Smoke test',
              with: { url: 'https://a.example.com' },
              continueOnError: false,
              retry: {},
            },
          ],
        },
        {
          id: 'task-2',
          blocking: false,
          steps: [
            {
              id: 'task-2',
              uses: 'http',
              with: { url: '${{ freight.id }}' },
              continueOnError: false,
              retry: { errorThreshold: 3, timeout: 5 * MINUTE },
            },
          ],
        },
      ],
    });
    expect(stage.promotionTasks).toMatchObject([
      {
        id: 'task-1',
        blocking: true,
        steps: [{ retry: { errorThreshold: 1 } }],
      },
    ]);
  });

  it('support failFast on the stage and the verification', () => {
    const stage = good(
      stages(`
        - name: dev
          targets: [{ name: eu }]
          failFast: true
          verification: { failFast: false, tasks: [] }
      `),
    );
    expect(stage).toMatchObject({
      failFast: true,
      verification: { failFast: false },
    });
  });

  it('are absent if none are declared', () => {
    const stage = good(stages(`- { name: dev, targets: [{ name: eu }] }`));
    expect(stage).not.toHaveProperty('verification');
    expect(stage).not.toHaveProperty('promotionTasks');
    expect(stage).not.toHaveProperty('failFast');
  });

  it('can be empty', () => {
    expect(
      good(
        stages(`
          - name: dev
            targets: [{ name: eu }]
            verification: { tasks: [] }
            promotionTasks: []
        `),
      ),
    ).toMatchObject({ verification: { tasks: [] }, promotionTasks: [] });
  });

  it('can use a bundle, whose steps override the retry settings', () => {
    const stage = good(
      document(`
        tasks:
          check:
            parameters: { url: {} }
            steps:
              - { uses: http, id: first, with: { url: '\${{ parameters.url }}' } }
              - { uses: http, with: { url: 'https://b.example.com' }, retry: { errorThreshold: 5 } }
        stages:
          - name: dev
            targets: [{ name: eu }]
            verification:
              tasks:
                - { uses: 'task:check', id: smoke, with: { url: 'https://a.example.com' }, retry: { limit: 1 } }
      `),
    );
    const [task] = stage.verification!.tasks;
    expect(task).toMatchObject({ id: 'smoke', blocking: true });
    expect(task.steps.map(({ id, retry }) => [id, retry])).toEqual([
      ['smoke/first', { errorThreshold: 2 }],
      ['smoke/step-2', { errorThreshold: 5 }],
    ]);
    expect(task.steps[0].bundle).toMatchObject({
      id: 'smoke',
      name: 'check',
      parameters: { url: 'https://a.example.com' },
    });
  });

  it('are in the JSON Schema for editors', () => {
    const definitions = pipelineJsonSchema().$defs as Record<string, any>;
    expect(
      Object.keys(definitions.stages.properties.verification.properties),
    ).toEqual(['timeout', 'failFast', 'tasks']);
    expect(Object.keys(definitions.promotionTasks.properties)).toEqual([
      'uses',
      'id',
      'name',
      'with',
      'blocking',
      'retry',
      'repeat',
    ]);
  });
});

describe('repeat', () => {
  const withRepeat = (repeat: string) =>
    stages(`
      - name: dev
        targets: [{ name: eu }]
        verification:
          timeout: 10m
          tasks: [{ uses: git-push, repeat: ${repeat} }]
    `);

  it('has defaults', () => {
    const stage = good(withRepeat('{ count: 3, interval: 1m }'));
    expect(stage.verification!.tasks[0].repeat).toEqual({
      count: 3,
      interval: MINUTE,
      initialDelay: 0,
      failureLimit: 0,
      consecutiveErrorLimit: 4,
    });
  });

  it.each([
    ['{ count: 3 }', 'need an `interval`'],
    ['{ count: 3, interval: 1m, failureLimit: 3 }', 'could never fail'],
    ['{ count: 9, interval: 1m, initialDelay: 2m }', 'Increase `timeout`'],
  ])('rejects %s', (repeat, message) => {
    expect(errorsOf(withRepeat(repeat))).toEqual([
      expect.stringContaining(message),
    ]);
  });
});

describe('reports a task error when', () => {
  it.each<[string, string, string[]]>([
    [
      'tasks of a phase have duplicate ids, including default ones',
      stages(`
        - name: dev
          targets: [{ name: eu }]
          verification:
            tasks:
              - { uses: git-push, id: task-2 }
              - { uses: git-push }
          promotionTasks:
            - { uses: git-push, id: task-2 }
            - { uses: git-push, id: push }
            - { uses: git-push, id: push }
      `),
      [
        'spec.stages[0].verification.tasks[1] 11:13 Duplicate task `task-2`. Use another id.',
        'spec.stages[0].promotionTasks[2].id 15:33 Duplicate task `push`. Use another id.',
      ],
    ],
    [
      'the stage is a control-flow stage',
      stages(`
        - name: dev
          verification: { tasks: [{ uses: git-push }] }
          promotionTasks: []
      `),
      [
        'spec.stages[0].verification 7:7 The stage has no steps or targets, so its tasks would never run. Add steps or targets, or remove `verification`.',
        'spec.stages[0].promotionTasks 8:7 The stage has no steps or targets, so its tasks would never run. Add steps or targets, or remove `promotionTasks`.',
      ],
    ],
    [
      'the step kind is unknown',
      stages(`
        - name: dev
          targets: [{ name: eu }]
          promotionTasks: [{ uses: gti-push }]
      `),
      [
        'spec.stages[0].promotionTasks[0].uses 8:32 Unknown step `gti-push`. Did you mean `git-push`?',
      ],
    ],
    [
      'the configuration is invalid',
      stages(`
        - name: dev
          targets: [{ name: eu }]
          verification:
            tasks:
              - { uses: http, with: { url: [], expect: '\${{ nobody }}' } }
      `),
      [
        'spec.stages[0].verification.tasks[0].with.url 10:40 Expected text, but got a list.',
        "spec.stages[0].verification.tasks[0].with.expect 10:52 Unknown variable 'nobody'.",
      ],
    ],
    [
      'retry limits or timeouts are invalid',
      stages(`
        - name: dev
          targets: [{ name: eu }]
          verification:
            timeout: 10
            tasks:
              - { uses: git-push, retry: { limit: 11, timeout: 5ms, errorThreshold: 2 } }
      `),
      [
        'spec.stages[0].verification.timeout 9:18 ',
        'spec.stages[0].verification.tasks[0].retry.limit 11:47 The value must be at most 10.',
        'spec.stages[0].verification.tasks[0].retry.timeout 11:60 `5ms` is too short. The minimum is 1s.',
        'spec.stages[0].verification.tasks[0].retry.errorThreshold 11:65 Unknown key `errorThreshold`.',
      ],
    ],
    [
      'the bundle does not exist',
      stages(`
        - name: dev
          targets: [{ name: eu }]
          promotionTasks: [{ uses: 'task:check' }]
      `),
      [
        'spec.stages[0].promotionTasks[0].uses 8:32 Unknown step bundle `check`.',
      ],
    ],
  ])('%s', (_, text, expected) => {
    const errors = errorsOf(text);
    expect(errors).toEqual(
      expected.map(beginning => expect.stringContaining(beginning)),
    );
  });

  it('they access resources that are not granted', () => {
    const text = stages(`
      - name: dev
        targets: [{ name: eu }]
        verification:
          tasks:
            - { uses: http, with: { url: 'https://a.example.com/\${{ secrets.token }}' } }
            - { uses: http, with: { url: 'https://b.example.com' } }
    `);
    expect(
      errorsOf(text, {
        reach: {
          repository: () => undefined,
          url: url => `Nobody may reach ${url}.`,
          secret: name => `Unknown secret ${name}.`,
        },
      }),
    ).toEqual([
      expect.stringContaining(
        'spec.stages[0].verification.tasks[0].with.url 10:40 Unknown secret token.',
      ),
      'spec.stages[0].verification.tasks[1].with.url 11:40 Nobody may reach https://b.example.com.',
    ]);
  });
});
