import { document, errorsOf } from '@promotions/testkit/snapshots';

/** The bundle is used on line 8 and defined from line 9. */
const using = (use: string, bundle: string, promotion = '') =>
  document(`
    stages:
      - name: dev
        targets: [{ name: eu }, { name: us }]
        promotion: {${promotion} steps: [${use}] }
    tasks:
      ${bundle}
  `);

describe('reports a bundle error when', () => {
  it.each<[string, string, string[]]>([
    [
      'a bundle does not exist',
      using(
        "{ uses: 'task:chek' }, { uses: 'task:' }",
        'check: { steps: [{ uses: git-push }] }',
      ),
      [
        'spec.stages[0].promotion.steps[0].uses 8:36 Unknown step bundle `chek`. Did you mean `check`?',
        'spec.stages[0].promotion.steps[1].uses 8:59 Unknown step bundle ``. Available: `check`. Add it to `spec.tasks`.',
      ],
    ],
    [
      'a parameter is missing or unknown',
      using(
        "{ uses: 'task:check', with: { pat: x } }",
        'check: { parameters: { path: {}, count: { default: 3 }, note: { required: false } }, steps: [{ uses: git-push }] }',
      ),
      [
        'spec.stages[0].promotion.steps[0].with.path 8:56 Bundle `check` requires the parameter `path`. Add it to `with`.',
        'spec.stages[0].promotion.steps[0].with.pat 8:58 Unknown parameter `pat`. Did you mean `path`?',
      ],
    ],
    [
      'a required parameter has a default',
      using(
        "{ uses: 'task:check' }",
        'check: { parameters: { path: { default: a, required: true } }, steps: [{ uses: git-push }] }',
      ),
      [
        'spec.tasks.check.parameters.path.required 10:58 A parameter with a `default` cannot be `required`. Remove one of the two.',
      ],
    ],
    [
      'a bundle use sets retry',
      using(
        "{ uses: 'task:check', retry: { errorThreshold: 2 } }",
        'check: { steps: [{ uses: git-push }] }',
      ),
      [
        'spec.stages[0].promotion.steps[0].retry 8:50 `retry` applies only to single steps. Add it to the steps of bundle `check`.',
      ],
    ],
    [
      'a bundle has no steps or duplicate step ids',
      using(
        "{ uses: 'task:empty' }, { uses: 'task:twice' }",
        [
          'empty: { steps: [] }',
          '      twice: { steps: [{ uses: git-push, id: a }, { uses: git-push, id: a }] }',
        ].join('\n'),
      ),
      [
        'spec.tasks.empty.steps 10:21 A bundle needs at least one step.',
        'spec.tasks.twice.steps[1].id 11:71 Duplicate step `a`. Use another id.',
      ],
    ],
    [
      'names are invalid',
      using(
        '{ uses: git-push }',
        [
          'Set_Image: { steps: [{ uses: git-push }] }',
          '      set-image: { parameters: { image-tag: {} }, steps: [{ uses: git-push }] }',
        ].join('\n'),
      ),
      [
        'spec.tasks.Set_Image 10:5 `Set_Image` is not a valid name. Use at most 63 lowercase letters, digits and dashes, starting and ending with a letter or digit.',
        'spec.tasks.set-image.parameters.image-tag 11:32 `image-tag` is not a valid parameter name. Use at most 63 letters, digits and underscores, starting with a letter.',
      ],
    ],
    [
      'a step of a bundle has an invalid configuration or unknown names',
      using(
        '{ uses: git-push }',
        "check: { parameters: { url: {} }, steps: [{ uses: http, with: { ulr: '${{ parameters.ulr }}' } }, { uses: htp }, { uses: http, if: parameters.no, with: { url: '${{ nothing }}' } }] }",
      ),
      [
        'spec.tasks.check.steps[0].with.url 10:67 Missing required key `url`.',
        'spec.tasks.check.steps[0].with.ulr 10:69 Unknown key `ulr`. Did you mean `url`? Valid keys: `url` and `expect`.',
        "spec.tasks.check.steps[0].with.ulr 10:74 Unknown field 'parameters.ulr'. Available: url. Did you mean `url`?",
        'spec.tasks.check.steps[1].uses 10:111 Unknown step `htp`. Did you mean `http`?',
        "spec.tasks.check.steps[2].if 10:136 Unknown field 'parameters.no'. Available: url.",
        expect.stringMatching(
          /^spec\.tasks\.check\.steps\[2\]\.with\.url 10:164 Unknown variable 'nothing'\. Available: vars, outputs, freight, stage, pipeline, entity, promotion, target, parameters, secrets\.$/,
        ),
      ],
    ],
    [
      'parameters are used outside a bundle',
      using(
        "{ uses: http, with: { url: '${{ parameters.url }}' } }",
        'check: { steps: [{ uses: git-push }] }',
      ),
      [
        "spec.stages[0].promotion.steps[0].with.url 8:55 Unknown variable 'parameters'. Available: vars, outputs, freight, stage, pipeline, entity, promotion, secrets.",
      ],
    ],
    [
      'bundles form a cycle',
      using(
        "{ uses: 'task:a' }",
        [
          "a: { steps: [{ uses: 'task:b' }] }",
          "      b: { steps: [{ uses: git-push }, { uses: 'task:a' }] }",
          "      c: { steps: [{ uses: 'task:c' }] }",
        ].join('\n'),
      ),
      [
        'spec.tasks.a.steps[0].uses 10:26 The bundles form a cycle: a → b → a. Remove one of these steps.',
        'spec.tasks.c.steps[0].uses 12:26 Bundle `c` uses itself. Use another bundle.',
      ],
    ],
  ])('%s', (_, text, expected) => {
    expect(errorsOf(text)).toEqual(expected);
  });

  it('bundles are nested too deeply', () => {
    const chain = Array.from({ length: 11 }, (_, i) =>
      i === 10
        ? `b${i}: { steps: [{ uses: git-push }] }`
        : `b${i}: { steps: [{ uses: 'task:b${i + 1}' }] }`,
    );
    const text = using("{ uses: 'task:b0' }", chain.join('\n      '));
    expect(errorsOf(text)).toEqual([
      'spec.tasks.b0 10:5 This bundle nests bundles more than 10 levels deep. Inline some of their steps.',
    ]);
    expect(errorsOf(text.replace('task:b0', 'task:b1'))).toHaveLength(1);
    expect(
      errorsOf(text.replace('task:b0', 'task:b1').replace(/ {4}b0: .*\n/, '')),
    ).toEqual([]);
  });
});

describe('errors that depend on the use of a bundle', () => {
  const reach = {
    repository: () => undefined,
    url: (url: string) =>
      url.includes('secret') ? undefined : `No grant for ${url}.`,
    secret: () => undefined,
  };

  it('reports a wrong type where the parameter is passed', () => {
    const text = using(
      "{ uses: 'task:check', with: { depth: text } }, { uses: 'task:check', with: { depth: 1 } }",
      "check: { parameters: { depth: {} }, steps: [{ uses: git-clone, with: { url: 'https://a', depth: '${{ parameters.depth }}' } }] }",
    );
    expect(errorsOf(text)).toEqual([
      'spec.stages[0].promotion.steps[0].with.depth 8:65 Expected a number, but got text.',
    ]);
  });

  it('reports a wrong type at the default if no value is passed', () => {
    const text = using(
      "{ uses: 'task:check' }",
      "check: { parameters: { depth: { default: 'no' } }, steps: [{ uses: git-clone, with: { url: 'https://a', depth: '${{ parameters.depth }}' } }] }",
    );
    expect(errorsOf(text)).toEqual([
      'spec.tasks.check.parameters.depth.default 10:46 Expected a number, but got text. This occurs where `spec.stages[0].promotion.steps[0]` uses the bundle.',
    ]);
  });

  it('follows a parameter through nested bundles', () => {
    const text = using(
      "{ uses: 'task:outer', with: { where: 'https://b' } }",
      [
        "outer: { parameters: { where: {} }, steps: [{ uses: 'task:inner', with: { url: '${{ parameters.where }}' } }] }",
        "      inner: { parameters: { url: {} }, steps: [{ uses: http, with: { url: '${{ parameters.url }}' } }] }",
      ].join('\n'),
    );
    expect(errorsOf(text, { reach })).toEqual([
      'spec.stages[0].promotion.steps[0].with.where 8:65 No grant for https://b.',
    ]);
  });

  it("reports at the bundle's step if it transforms the parameter", () => {
    const text = using(
      "{ uses: 'task:check', with: { host: b } }",
      "check: { parameters: { host: {} }, steps: [{ uses: http, with: { url: 'https://${{ parameters.host }}' } }] }",
    );
    expect(errorsOf(text, { reach })).toEqual([
      'spec.tasks.check.steps[0].with.url 10:75 No grant for https://b. This occurs where `spec.stages[0].promotion.steps[0]` uses the bundle.',
    ]);
  });

  it('rejects `target` where there is none', () => {
    const bundle =
      "check: { steps: [{ uses: http, with: { url: 'https://secret/${{ target.name }}' } }] }";
    expect(errorsOf(using("{ uses: 'task:check' }", bundle))).toEqual([
      'spec.stages[0].promotion.steps[0].uses 8:36 Bundle `check` uses `target`, but the steps do not run per target. Add `forEachTarget: true`, or use another bundle.',
    ]);
    expect(
      errorsOf(
        using("{ uses: 'task:check' }", bundle, ' forEachTarget: true,'),
      ),
    ).toEqual([]);
    expect(
      errorsOf(
        document(`
          stages:
            - name: dev
              targets: [{ name: eu }]
              verification: { tasks: [{ uses: 'task:check', retry: { limit: 1 } }] }
          tasks:
            ${bundle}
        `),
      ),
    ).toEqual([
      'spec.stages[0].verification.tasks[0].uses 8:39 Bundle `check` uses `target`, which is not available in tasks. Use another bundle.',
    ]);
  });

  it('rejects a secret parameter that is not only forwarded', () => {
    const use =
      "{ uses: 'task:check', with: { token: 'Bearer ${{ secrets.token }}' } }";
    const steps = (step: string) =>
      using(use, `check: { parameters: { token: {} }, steps: [${step}] }`);
    expect(
      errorsOf(
        steps(
          "{ uses: http, with: { url: 'https://secret?${{ parameters.token }}' } }",
        ),
        { reach },
      ),
    ).toEqual([]);
    expect(
      errorsOf(
        steps(
          "{ uses: http, if: \"parameters.token != ''\", with: { url: 'https://secret?${{ size(parameters.token) }}' } }",
        ),
        { reach },
      ),
    ).toEqual([
      'spec.tasks.check.steps[0].if 10:67 Parameter `token` contains a secret and cannot be used in a condition. This occurs where `spec.stages[0].promotion.steps[0]` uses the bundle.',
      "spec.tasks.check.steps[0].with.url 10:106 Parameter 'token' contains a secret. Use it only on its own, joined to text with `+`, or selected with `? :`. This occurs where `spec.stages[0].promotion.steps[0]` uses the bundle.",
    ]);
    expect(
      errorsOf(
        steps(
          "{ uses: http, with: { url: 'https://secret?${{ parameters }}' } }",
        ),
        { reach },
      ),
    ).toEqual([
      expect.stringMatching(
        /with\.url .*A parameter contains a secret, so parameters must be accessed by name\./,
      ),
    ]);
  });

  it('rejects a secret that is not granted', () => {
    const text = using(
      "{ uses: 'task:check', with: { token: '${{ secrets.token }}' } }",
      'check: { parameters: { token: {} }, steps: [{ uses: git-push }] }',
    );
    expect(
      errorsOf(text, {
        reach: { ...reach, secret: name => `No grant for ${name}.` },
      }),
    ).toEqual([
      'spec.stages[0].promotion.steps[0].with.token 8:65 No grant for token.',
    ]);
  });
});

describe('rejects a document as too large when', () => {
  const steps = (count: number) =>
    Array.from({ length: count }, () => '{ uses: git-push }').join(', ');

  it('one promotion has more than a thousand steps', () => {
    const uses = Array.from({ length: 11 }, () => "{ uses: 'task:many' }");
    const many = `many: { steps: [${steps(100)}] }`;
    const wrong =
      'A promotion would have more than 1000 steps after expanding bundles';
    expect(errorsOf(using(uses.slice(1).join(', '), many))).toEqual([]);
    expect(errorsOf(using(uses.join(', '), many))).toEqual([
      `spec.stages[0].promotion.steps 8:20 ${wrong}. Use fewer steps.`,
    ]);
    expect(
      errorsOf(using(uses.slice(5).join(', '), many, ' forEachTarget: true,')),
    ).toEqual([
      `spec.stages[0].promotion.steps 8:41 ${wrong} and repeating them for 2 targets. Use fewer steps.`,
    ]);
  });

  it('all stages together have more than ten thousand steps', () => {
    const uses = Array.from({ length: 10 }, () => "{ uses: 'task:many' }");
    const stages = Array.from(
      { length: 11 },
      (_, i) =>
        `  - { name: s${i}, targets: [{ name: a }], promotion: { steps: [${uses.join(
          ', ',
        )}] } }`,
    );
    const text = document(
      [
        'stages:',
        ...stages,
        `tasks: { many: { steps: [${steps(100)}] } }`,
      ].join('\n'),
    );
    expect(errorsOf(text)).toEqual([
      'spec.stages[10] 16:7 With this stage, the pipeline has more than 10000 steps after expanding bundles. Remove steps, or split the pipeline.',
    ]);
  });

  it("a bundle's parameters are too long after expansion", () => {
    const long = 'x'.repeat(60_000);
    const text = using(
      `{ uses: 'task:many', with: { text: ${long} } }`,
      `many: { parameters: { text: {} }, steps: [${steps(100)}] }`,
    );
    expect(errorsOf(text)).toEqual([
      'spec.stages[0].promotion 8:7 The steps of a promotion would exceed 4194304 characters after expanding bundles and targets. Shorten their configuration and parameters.',
      'spec.tasks 9:3 The steps of the pipeline exceed 4194304 characters after expanding bundles. Shorten their configuration and parameters.',
    ]);
  });
});
