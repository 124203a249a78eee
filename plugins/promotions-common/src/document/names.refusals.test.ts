import { document, stages, errorsOf } from '@promotions/testkit/snapshots';

/** Returns the errors without positions, in file order. */
const problems = (text: string) =>
  errorsOf(text).map(error => error.replace(/ \d+:\d+ /, ' '));

const clone = (name: string) => `\${{ ${name} }}`;

/** Builds a stage with the given steps and one variable, `repo`. */
const steps = (...list: string[]) =>
  stages(`
    - name: dev
      promotion:
        vars: { repo: 'https://h/x.git' }
        steps:
          ${list.map(step => `- ${step}`).join('\n          ')}
  `);

const at = (index: number, key: string) =>
  `spec.stages[0].promotion.steps[${index}].${key}`;

describe('names in step expressions', () => {
  it('accepts variables and the outputs of earlier steps', () => {
    const text = steps(
      `{ uses: git-clone, id: a, with: { url: '${clone('vars.repo')}' } }`,
      `{ uses: git-clone, with: { url: '${clone('outputs.a.url')}' } }`,
      `{ uses: git-clone, if: "status('a') == 'Failed' || status(outputs.a.of) == 'Failed'", with: { url: "${clone(
        "outputs['step-2'].url",
      )}" } }`,
    );
    expect(errorsOf(text)).toEqual([]);
  });

  it('rejects an undefined variable', () => {
    const text = steps(
      `{ uses: git-clone, if: vars.rpo == 'x', with: { url: '${clone(
        'vars.rpo',
      )}' } }`,
    );
    const none = stages(
      `- { name: dev, promotion: { steps: [{ uses: git-push, if: vars.a == 1 }] } }`,
    );
    expect(problems(text)).toEqual([
      `${at(
        0,
        'if',
      )} Unknown field 'vars.rpo'. Available: repo. Did you mean \`repo\`?`,
      `${at(
        0,
        'with.url',
      )} Unknown field 'vars.rpo'. Available: repo. Did you mean \`repo\`?`,
    ]);
    expect(problems(none)).toEqual([
      `${at(0, 'if')} Unknown field 'vars.a'. None are available here.`,
    ]);
  });

  it('rejects an unknown step, a later step and the step itself', () => {
    const text = steps(
      `{ uses: git-clone, id: a, with: { url: '${clone('outputs.a.url')}' } }`,
      `{ uses: git-clone, with: { url: '${clone('outputs.c.url')}' } }`,
      `{ uses: git-push, id: c, if: "status('d') == 'Failed'" }`,
      `{ uses: git-push, if: outputs.step-2.changed }`,
    );
    expect(problems(text)).toEqual([
      `${at(
        0,
        'with.url',
      )} Unknown field 'outputs.a'. None are available here.`,
      `${at(
        1,
        'with.url',
      )} Unknown field 'outputs.c'. Available: a. Did you mean \`a\`?`,
      `${at(2, 'if')} No earlier step has the id 'd'. Available: a, step-2.`,
      `${at(3, 'if')} Unknown field 'outputs.step'. Available: a, step-2, c.`,
    ]);
  });

  it('truncates a long list of available steps', () => {
    const many = Array.from({ length: 25 }, () => '{ uses: git-push }');
    const [problem] = problems(
      steps(...many, `{ uses: git-push, if: outputs.x.y }`),
    );
    expect(problem).toMatch(/: step-1, .*, step-20 and 5 more\.$/);
  });

  it('requires one argument for `status`', () => {
    expect(
      problems(steps(`{ uses: git-push, if: status() == 'Failed' }`)),
    ).toEqual([`${at(0, 'if')} Function 'status' takes one argument, not 0.`]);
  });

  it('rejects the outputs of other tasks, which run in parallel', () => {
    const text = stages(`
      - name: dev
        targets: [{ name: eu }]
        promotion: { steps: [{ uses: git-push, id: push }] }
        promotionTasks:
          - { uses: http, id: a, with: { url: 'https://h/${clone(
            'outputs.push.commit',
          )}' } }
          - { uses: http, with: { url: 'https://h/${clone('outputs.a.x')}' } }
    `);
    expect(problems(text)).toEqual([
      "spec.stages[0].promotionTasks[0].with.url Unknown field 'outputs.push'. None are available here.",
      "spec.stages[0].promotionTasks[1].with.url Unknown field 'outputs.a'. None are available here.",
    ]);
  });
});

describe('origins in expressions', () => {
  const text = (name: string) => `'\${{ freight.origins.${name}.version }}'`;
  const url = (name: string) =>
    `{ uses: git-clone, with: { url: ${text(name)} } }`;
  const pipeline = (name: string) =>
    document(`
      origins: [{ name: app }, { name: config }, { name: infra }]
      tasks:
        clone: { steps: [${url(name)}] }
      stages:
        - name: dev
          targets: [{ name: eu }]
          freight:
            - { origin: app, sources: { direct: true } }
            - { origin: config, sources: { direct: true } }
          promotion:
            vars: { version: ${text(name)} }
            steps:
              - { uses: git-push, if: freight.origins.${name}.version != '' }
              - { uses: 'task:clone' }
          verification: { tasks: [${url(name)}] }
    `);
  const inStage = (name: string) =>
    `Unknown field 'freight.origins.${name}'. Available: app, config.`;

  it('accepts only origins that the stage requests', () => {
    expect(errorsOf(pipeline('config'))).toEqual([]);
    expect(problems(pipeline('infra'))).toEqual([
      expect.stringMatching(
        /^spec\.tasks\.clone\.steps\[0\]\.with\.url .* uses the bundle\.$/,
      ),
      `spec.stages[0].promotion.vars.version ${inStage('infra')}`,
      `spec.stages[0].promotion.steps[0].if ${inStage('infra')}`,
      `spec.stages[0].verification.tasks[0].with.url ${inStage('infra')}`,
    ]);
  });

  it('checks a bundle against the origins of the pipeline', () => {
    expect(problems(pipeline('confg'))[0]).toBe(
      "spec.tasks.clone.steps[0].with.url Unknown field 'freight.origins.confg'. Available: app, config, infra. Did you mean `config`?",
    );
  });

  it('accepts any origin if the stage omits `freight`', () => {
    const stage = `{ name: dev, promotion: { steps: [${url('default')}] } }`;
    expect(errorsOf(stages(`- ${stage}`))).toEqual([]);
  });
});

describe('names in the steps of a bundle', () => {
  const using = (...uses: string[]) =>
    document(`
    stages:
      - name: dev
        promotion:
          vars: { repo: x }
          steps:
            ${uses.map(use => `- ${use}`).join('\n            ')}
    tasks:
      inner:
        steps:
          - { uses: git-push, id: a, if: outputs.before.ok && vars.repo == 'x' }
          - { uses: git-push, if: "status('a') == 'Succeeded' && outputs.a.ok" }
      outer: { steps: [{ uses: git-push, id: before }, { uses: 'task:inner' }] }
  `);

  it("resolves the bundle's own steps, then those before its use", () => {
    expect(
      errorsOf(
        using(
          '{ uses: git-push, id: before }',
          `{ uses: 'task:inner', id: x }`,
          `{ uses: git-push, if: outputs.x.a.ok && status('x/a') == 'Failed' }`,
        ),
      ),
    ).toEqual([]);
    expect(errorsOf(using(`{ uses: 'task:outer' }`))).toEqual([]);
  });

  it('rejects a step that does not precede the use', () => {
    expect(problems(using(`{ uses: 'task:inner', id: x }`))).toEqual([
      "spec.tasks.inner.steps[0].if Unknown field 'outputs.before'. None are available here. This occurs where `spec.stages[0].promotion.steps[0]` uses the bundle.",
    ]);
  });

  it('lets its own steps shadow earlier outer steps', () => {
    const text = document(`
      stages:
        - name: dev
          promotion: { steps: [{ uses: git-push, id: a }, { uses: 'task:b' }] }
      tasks:
        b: { steps: [{ uses: git-push, if: outputs.a.ok }, { uses: git-push, id: a }] }
    `);
    expect(problems(text)).toEqual([
      "spec.tasks.b.steps[0].if Unknown field 'outputs.a'. None are available here. This occurs where `spec.stages[0].promotion.steps[1]` uses the bundle.",
    ]);
  });
});
