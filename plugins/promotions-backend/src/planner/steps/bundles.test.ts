import {
  renderTemplate,
  stepOutputs,
  promotionPhase,
  stepSecrets,
  stepVariables,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { StepState } from '@promotions/backstage-plugin-promotions-common';
import { indexOf, WorkParts, workOf } from './__testUtils__/work';
import { decideStart } from './condition';

/** Runs the steps. Those that start end in the given states. */
function run(
  parts: WorkParts,
  does: Record<string, StepState> = {},
): Record<string, string> {
  const work = workOf(parts);
  const steps = [...work.steps];
  steps.forEach((step, index) => {
    const decision = decideStart({ ...work, steps }, index);
    steps[index] = decision.start
      ? { ...step, state: does[step.id] ?? 'Succeeded', attempts: 1 }
      : { ...step, state: decision.state, message: decision.message };
  });
  return {
    ...Object.fromEntries(steps.map(({ id, state }) => [id, state])),
    phase: promotionPhase(work.plan.stage.promotion.steps, steps),
  };
}

const two = {
  steps: [
    { uses: 'x', id: 'a' },
    { uses: 'x', id: 'b' },
  ],
};

describe('a bundle', () => {
  it('is skipped entirely if its condition is false', () => {
    const always = {
      steps: [
        { uses: 'x', id: 'a' },
        { uses: 'x', id: 'b', if: 'always()' },
      ],
    };
    expect(
      run({
        steps: [
          { id: 'first' },
          { id: 'x', uses: 'task:always', if: 'failure()' },
          { id: 'last' },
        ],
        bundles: { always },
      }),
    ).toEqual({
      first: 'Succeeded',
      'x/a': 'Skipped',
      'x/b': 'Skipped',
      last: 'Succeeded',
      phase: 'Succeeded',
    });
  });

  it('considers only its own failures if its condition is true', () => {
    const parts = {
      steps: [
        { id: 'first' },
        { id: 'x', uses: 'task:two', if: 'failure()' },
        { id: 'last' },
      ],
      bundles: { two },
    };
    expect(run(parts, { first: 'Failed' })).toEqual({
      first: 'Failed',
      'x/a': 'Succeeded',
      'x/b': 'Succeeded',
      last: 'Skipped',
      phase: 'Failed',
    });
    expect(run(parts, { first: 'Failed', 'x/a': 'Errored' })).toMatchObject({
      'x/b': 'Skipped',
      phase: 'Errored',
    });
  });

  it('without a condition is skipped after a failure, except for steps with their own `if`', () => {
    const bundle = {
      steps: [
        { uses: 'x', id: 'a' },
        { uses: 'x', id: 'b', if: 'failure()' },
        { uses: 'task:two', id: 'c' },
      ],
    };
    expect(
      run(
        {
          steps: [{ id: 'first' }, { id: 'x', uses: 'task:bundle' }],
          bundles: { bundle, two },
        },
        { first: 'Failed' },
      ),
    ).toEqual({
      first: 'Failed',
      'x/a': 'Skipped',
      'x/b': 'Succeeded',
      'x/c/a': 'Skipped',
      'x/c/b': 'Skipped',
      phase: 'Failed',
    });
  });

  it('with continueOnError still skips its own steps after a failure', () => {
    expect(
      run(
        {
          steps: [
            { id: 'x', uses: 'task:two', continueOnError: true },
            { id: 'last', if: "status('x') == 'Failed' && success()" },
          ],
          bundles: { two },
        },
        { 'x/a': 'Failed' },
      ),
    ).toEqual({
      'x/a': 'Failed',
      'x/b': 'Skipped',
      last: 'Succeeded',
      phase: 'Succeeded',
    });
  });

  it('reports an invalid condition once', () => {
    const bundles = {
      two,
      always: {
        steps: [
          { uses: 'task:two', id: 'c' },
          { uses: 'x', id: 'd', if: 'always()' },
        ],
      },
    };
    expect(
      run({
        steps: [{ id: 'x', uses: 'task:always', if: '"yes"' }],
        bundles,
      }),
    ).toEqual({
      'x/c/a': 'Errored',
      'x/c/b': 'Skipped',
      'x/d': 'Skipped',
      phase: 'Errored',
    });
  });

  it('explains why each of its steps does not run', () => {
    const reasons = (condition: string) => {
      const work = workOf({
        steps: [{ id: 'x', uses: 'task:two', if: condition }],
        bundles: { two },
      });
      return [0, 1].map(index => decideStart(work, index));
    };
    const off = {
      start: false,
      state: 'Skipped',
      message: "The condition of bundle 'x' is false: false",
    };
    expect(reasons('false')).toEqual([off, off]);
    expect(reasons('1')).toEqual([
      {
        start: false,
        state: 'Errored',
        message: "The condition of bundle 'x' must be true or false, not 1.",
      },
      {
        start: false,
        state: 'Skipped',
        message: "The condition of bundle 'x' is invalid.",
      },
    ]);
  });

  it('is evaluated before its nested bundles', () => {
    const outer = { steps: [{ uses: 'task:two', id: 'in', if: '"yes"' }] };
    expect(
      run({
        steps: [{ id: 'x', uses: 'task:outer', if: 'false' }],
        bundles: { outer, two },
      }),
    ).toEqual({
      'x/in/a': 'Skipped',
      'x/in/b': 'Skipped',
      phase: 'Succeeded',
    });
  });

  it.each<[string, Record<string, StepState>]>([
    ["status('x') == 'Skipped'", { first: 'Failed' }],
    ["status('x') == 'Succeeded'", {}],
    ["status('x') == 'Failed'", { 'x/b': 'Failed' }],
    ["status('x/in') == 'Skipped'", { 'x/b': 'Failed' }],
    // A failure that the bundle ignores does not fail it.
    ["status('x') == 'Succeeded'", { 'x/in/a': 'Failed' }],
    ["status('x/in') == 'Failed'", { 'x/in/a': 'Failed' }],
  ])('satisfies %s after %j', (condition, does) => {
    const outer = {
      steps: [
        { uses: 'x', id: 'a' },
        { uses: 'x', id: 'b' },
        { uses: 'task:two', id: 'in', continueOnError: true },
      ],
    };
    const states = run(
      {
        steps: [
          { id: 'first' },
          { id: 'x', uses: 'task:outer' },
          { id: 'last', if: condition },
        ],
        bundles: { outer, two },
      },
      does,
    );
    expect(states.last).toBe('Succeeded');
  });

  it('has no status for an unknown step', () => {
    const states = run({
      steps: [
        { id: 'x', uses: 'task:two' },
        { id: 'last', if: "status('x/c') == 'Skipped'" },
      ],
      bundles: { two },
    });
    expect(states.last).toBe('Errored');
  });

  it('is not evaluated again once a step has started', () => {
    const parts = {
      steps: [{ id: 'x', uses: 'task:two', if: 'entity.on' }],
      bundles: { two },
    };
    const off = workOf(parts);
    expect(
      decideStart(
        { ...off, facts: { ...off.facts, entity: { on: false } } },
        1,
      ),
    ).toMatchObject({ start: false, state: 'Skipped' });
    const begun = workOf({ ...parts, states: ['Succeeded'] });
    expect(
      decideStart(
        { ...begun, facts: { ...begun.facts, entity: { on: false } } },
        1,
      ),
    ).toEqual({ start: true });
  });

  it('resolves the status of its own steps by their short IDs', () => {
    const bundle = {
      steps: [
        { uses: 'x', id: 'a' },
        { uses: 'x', id: 'same', if: "status('a') == 'Succeeded'" },
        { uses: 'x', id: 'outer', if: "status('first') == 'Failed'" },
        { uses: 'x', id: 'whole', if: "status('x') == 'Succeeded'" },
      ],
    };
    expect(
      run(
        {
          steps: [
            { id: 'first', continueOnError: true },
            { id: 'a', if: 'false' },
            { id: 'x', uses: 'task:bundle' },
            { id: 'y', if: "status('x/same') == 'Succeeded'" },
          ],
          bundles: { bundle },
        },
        { first: 'Failed' },
      ),
    ).toEqual({
      first: 'Failed',
      a: 'Skipped',
      'x/a': 'Succeeded',
      'x/same': 'Succeeded',
      'x/outer': 'Succeeded',
      // A running bundle has no status.
      'x/whole': 'Errored',
      y: 'Succeeded',
      phase: 'Errored',
    });
  });
});

describe('the variables of a step in a bundle', () => {
  const bundles = {
    inner: {
      parameters: { value: {}, other: { default: 'none' } },
      steps: [
        { uses: 'x', id: 'a', with: { it: '${{ parameters.value }}' } },
        { uses: 'x', id: 'b', if: 'parameters.value == 1' },
      ],
    },
    outer: {
      parameters: { start: {} },
      steps: [
        { uses: 'x', id: 'before' },
        {
          uses: 'task:inner',
          id: 'in',
          with: { value: '${{ parameters.start + outputs.before.n }}' },
        },
      ],
    },
  };
  const parts: WorkParts = {
    steps: [
      { id: 'a' },
      { id: 'before' },
      {
        id: 'x',
        uses: 'task:outer',
        with: { start: '${{ outputs.before.n * 100 }}' },
      },
      { id: 'last' },
    ],
    bundles,
    states: ['Succeeded', 'Succeeded', 'Succeeded', 'Succeeded', 'Succeeded'],
    outputs: {
      a: { from: 'outside' },
      before: { n: 1 },
      'x/before': { n: 2 },
      'x/in/a': { from: 'inside' },
    },
  };
  const outputsOf = (id: string, more: WorkParts = {}) => {
    const work = workOf({ ...parts, ...more });
    return stepOutputs(
      work.plan.stage.promotion.steps,
      work.steps,
      indexOf(work, id),
    );
  };

  it("prefer the bundle's steps to outer ones", () => {
    expect(outputsOf('x/in/b')).toEqual({
      a: { from: 'inside' },
      before: { n: 2 },
    });
    expect(outputsOf('x/before')).toEqual({ a: { from: 'outside' } });
  });

  it('prefer the innermost step with an ID', () => {
    const same = (inside: string) => ({
      steps: [
        { uses: 'x', id: 'a' },
        { uses: inside, id: 'b' },
      ],
    });
    const work = workOf({
      steps: [{ id: 'a' }, { id: 'x', uses: 'task:outer' }],
      bundles: { outer: same('task:inner'), inner: same('x') },
      states: ['Succeeded', 'Succeeded', 'Succeeded'],
      outputs: { a: { n: 1 }, 'x/a': { n: 2 }, 'x/b/a': { n: 3 } },
    });
    const seenBy = (id: string) =>
      stepOutputs(
        work.plan.stage.promotion.steps,
        work.steps,
        indexOf(work, id),
      );
    expect(seenBy('x/b/a')).toEqual({});
    expect(seenBy('x/b/b')).toEqual({ a: { n: 3 } });
  });

  it('shadow an outer step even before the inner one has run', () => {
    expect(outputsOf('x/in/a')).toEqual({ before: { n: 2 } });
  });

  it("are nested under the bundle's ID outside it", () => {
    expect(outputsOf('last')).toEqual({
      a: { from: 'outside' },
      before: { n: 1 },
      x: { before: { n: 2 }, in: { a: { from: 'inside' }, b: {} } },
    });
  });

  it('include parameters evaluated outside the bundle', () => {
    const work = workOf(parts);
    const at = indexOf(work, 'x/in/a');
    expect(stepVariables(work, at).parameters).toEqual({ value: 102 });
    expect(decideStart(work, indexOf(work, 'x/in/b'))).toMatchObject({
      start: false,
      message: 'The condition of the step is false: parameters.value == 1',
    });
  });

  it('keep parameter types and do not evaluate them twice', () => {
    const work = workOf({
      steps: [
        {
          id: 'x',
          uses: 'task:inner',
          with: { value: [1, { a: true }, null], other: '$${{ 1 + 1 }}' },
        },
      ],
      bundles: {
        inner: {
          ...bundles.inner,
          steps: [
            {
              uses: 'x',
              id: 'a',
              with: {
                it: '${{ parameters.value }}',
                text: '${{ parameters.other }}',
              },
            },
          ],
        },
      },
    });
    expect(
      renderTemplate(
        work.plan.stage.promotion.steps[0].with,
        stepVariables(work, 0),
      ),
    ).toEqual({ it: [1, { a: true }, null], text: '${{ 1 + 1 }}' });
  });

  it('report the path of an invalid parameter when it is used', () => {
    const work = workOf({
      steps: [
        { id: 'x', uses: 'task:inner', with: { value: '${{ vars.none }}' } },
      ],
      bundles,
    });
    expect(() => stepVariables(work, 0)).toThrow(
      "in `parameters.value`: Field 'none' not found.",
    );
  });
});

describe('a secret as a parameter', () => {
  const workWith = (config: Record<string, unknown>, condition?: string) =>
    workOf({
      steps: [
        {
          id: 'x',
          uses: 'task:outer',
          with: { token: 'Bearer ${{ secrets.token }}', plain: 1 },
        },
      ],
      bundles: {
        outer: {
          parameters: { token: {}, plain: {} },
          steps: [
            {
              uses: 'task:inner',
              id: 'in',
              with: {
                headers: { authorization: '${{ parameters.token }}' },
                plain: '${{ parameters.plain }}',
              },
            },
          ],
        },
        inner: {
          parameters: { headers: {}, plain: {} },
          steps: [{ uses: 'x', id: 'a', with: config, if: condition }],
        },
      },
    });
  const secretsOf = (config: Record<string, unknown>) => [
    ...stepSecrets(workWith(config).plan.stage.promotion.steps[0]),
  ];

  it('is listed for each step that receives it through bundles', () => {
    expect(secretsOf({ h: '${{ parameters.headers }}' })).toEqual(['token']);
    expect(secretsOf({ h: '${{ parameters.headers.authorization }}' })).toEqual(
      ['token'],
    );
    expect(secretsOf({ h: '${{ parameters.plain }}' })).toEqual([]);
    expect(
      secretsOf({ h: '${{ parameters.plain + 1 }} ${{ secrets.other }}' }),
    ).toEqual(['other']);
  });

  it('is substituted only where it is used', () => {
    const work = workWith({ h: '${{ parameters.headers }}' });
    const variables = stepVariables(work, 0, { token: 'abc' });
    expect(variables.parameters).toEqual({
      headers: { authorization: 'Bearer abc' },
    });
    expect(JSON.stringify(work.plan)).not.toContain('abc');
    expect(
      stepVariables(workWith({ h: '${{ parameters.plain }}' }), 0).parameters,
    ).toEqual({ plain: 1 });
  });

  it.each([
    '${{ size(parameters.headers) }}',
    "${{ parameters.headers.authorization.startsWith('B') }}",
    "${{ 'authorization' in parameters.headers }}",
    "${{ parameters['headers'] }}",
    '${{ parameters }}',
    '${{ has(parameters.headers) }}',
    '${{ [parameters.headers].size() }}',
  ])('is refused in %s', text => {
    expect(() => secretsOf({ a: text })).toThrow(/contains a secret/);
    expect(() =>
      stepVariables(workWith({ a: text }), 0, { token: 'abc' }),
    ).toThrow(/contains a secret/);
  });

  it('cannot be used in conditions', () => {
    const work = workWith({}, "parameters.headers.authorization != ''");
    expect(decideStart(work, 0)).toEqual({
      start: false,
      state: 'Errored',
      message:
        "The condition of the step is invalid: Parameter 'headers' contains a secret and cannot be used in a condition.",
    });
    expect(decideStart(workWith({}, 'parameters.plain == 1'), 0)).toEqual({
      start: true,
    });
  });
});

describe('steps that run for each target', () => {
  const parts: WorkParts = {
    steps: [
      { id: 'first' },
      { id: 'x', uses: 'task:two', if: "status('first') == 'Succeeded'" },
    ],
    bundles: { two },
    targets: ['eu', 'us'],
  };

  it('have the target in their IDs', () => {
    expect(workOf(parts).steps.map(({ id }) => id)).toEqual([
      'first@eu',
      'x/a@eu',
      'x/b@eu',
      'first@us',
      'x/a@us',
      'x/b@us',
    ]);
  });

  it('are skipped after another target fails', () => {
    expect(run(parts, { 'x/b@eu': 'Failed' })).toEqual({
      'first@eu': 'Succeeded',
      'x/a@eu': 'Succeeded',
      'x/b@eu': 'Failed',
      'first@us': 'Skipped',
      'x/a@us': 'Skipped',
      'x/b@us': 'Skipped',
      phase: 'Failed',
    });
  });

  it('evaluate conditions per target', () => {
    expect(
      run({
        ...parts,
        steps: [{ id: 'x', uses: 'task:two', if: "target.name == 'eu'" }],
      }),
    ).toEqual({
      'x/a@eu': 'Succeeded',
      'x/b@eu': 'Succeeded',
      'x/a@us': 'Skipped',
      'x/b@us': 'Skipped',
      phase: 'Succeeded',
    });
  });

  it('cannot see outputs of other targets', () => {
    const work = workOf({
      ...parts,
      states: ['Succeeded', 'Succeeded', 'Succeeded', 'Succeeded'],
      outputs: { 'first@eu': { of: 'eu' }, 'first@us': { of: 'us' } },
    });
    const outputs = (id: string) =>
      stepOutputs(
        work.plan.stage.promotion.steps,
        work.steps,
        indexOf(work, id),
      );
    expect(outputs('first@us')).toEqual({});
    expect(outputs('x/a@us')).toEqual({ first: { of: 'us' } });
  });
});
