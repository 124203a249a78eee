import {
  renderTemplate,
  stepConditionScopeIn,
  stepScopeIn,
  promotionVariables,
  stepVariables,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { facts, workOf } from './__testUtils__/work';
import { decideStart } from './condition';

describe('stepVariables', () => {
  it('renders vars, which can use everything but step outputs', () => {
    const work = workOf({
      steps: [{}],
      vars: {
        repo: 'https://git/${{ entity.metadata.name }}.git',
        text: '${{ stage.name }} ${{ freight.alias }} ${{ promotion.requestedBy }}',
      },
    });
    expect(stepVariables(work, 0)).toMatchObject({
      vars: {
        repo: 'https://git/podinfo.git',
        text: 'dev calm-otter user:default/ada',
      },
    });
  });

  it("exposes the stage's freight of other origins", () => {
    const [promoted] = facts.freight;
    const kept: Freight = {
      ...promoted,
      id: 'f2',
      origin: 'config',
      alias: 'old-fox',
      artifacts: [
        { kind: 'commit', name: 'settings', repository: 'r', commit: 'abc' },
        { kind: 'image', name: 'podinfo', repository: 'r', tag: '5.0.0' },
      ],
    };
    const template = {
      found: '${{ freight.commits.settings.id }}',
      promoted: '${{ freight.images.podinfo.tag }} of ${{ freight.alias }}',
      kept: '${{ freight.origins.config.images.podinfo.tag }} of ${{ freight.origins.config.alias }}',
      all: '${{ freight.origins.app.version }}',
    };
    const expected = {
      found: 'abc',
      promoted: '6.1.0 of calm-otter',
      kept: '5.0.0 of old-fox',
      all: '6.1.0',
    };
    const work = {
      ...workOf({
        steps: [{ if: "freight.origins.config.alias == 'old-fox'" }],
        vars: template,
      }),
      facts: { ...facts, freight: [promoted, kept] },
    };
    const variables = stepVariables(work, 0);
    expect(variables.vars).toEqual(expected);
    expect(renderTemplate(template, variables)).toEqual(expected);
    expect(decideStart(work, 0)).toEqual({ start: true });
    const task = { ...work, promotion: undefined };
    expect(renderTemplate(template, stepVariables(task, 0))).toEqual(expected);
  });

  it('reports the path of an invalid var', () => {
    const work = workOf({ steps: [{}], vars: { a: ['${{ vars.b }}'] } });
    expect(() => stepVariables(work, 0)).toThrow(
      "in `vars.a[0]`: Unknown variable 'vars'.",
    );
  });

  it('includes the outputs of finished steps', () => {
    const work = workOf({
      steps: [{ id: 'repo' }, { id: 'none' }, { id: 'now' }],
      states: ['Succeeded', 'Skipped', 'Running'],
      outputs: { repo: { commit: 'abc' }, now: { half: true } },
    });
    const variables = stepVariables(work, 2);
    expect(variables.outputs).toEqual({ repo: { commit: 'abc' }, none: {} });
    expect(
      renderTemplate(
        '${{ outputs.repo.commit }}-${{ freight.version }}',
        variables,
      ),
    ).toBe('abc-6.1.0');
  });

  it('exposes the target, also in vars', () => {
    const work = workOf({
      steps: [{}],
      targets: ['eu', 'us'],
      vars: { path: 'clusters/${{ target.name }}' },
    });
    expect([0, 1].map(index => stepVariables(work, index))).toMatchObject([
      {
        target: { name: 'eu', labels: { region: 'eu-1' } },
        vars: { path: 'clusters/eu' },
      },
      {
        target: { name: 'us', labels: { region: 'us-1' } },
        vars: { path: 'clusters/us' },
      },
    ]);
    expect(promotionVariables(work)).not.toHaveProperty('target');
    expect(promotionVariables(work, 'removed').target).toEqual({
      name: 'removed',
      labels: {},
    });
  });

  it("exposes the promotion's optional reason", () => {
    const work = workOf({ steps: [{}] });
    const reason = (promotion: typeof work.promotion) =>
      promotionVariables({ ...work, promotion }).promotion;
    expect(reason(work.promotion)).toMatchObject({ reason: '' });
    expect(reason({ ...work.promotion!, reason: 'A fix.' })).toMatchObject({
      reason: 'A fix.',
    });
  });

  it('has an empty promotion if there was none', () => {
    const work = { ...workOf({ steps: [{}] }), promotion: undefined };
    expect(
      renderTemplate('${{ has(promotion.id) }}', stepVariables(work, 0)),
    ).toBe(false);
    expect(() =>
      renderTemplate('${{ promotion.id }}', stepVariables(work, 0)),
    ).toThrow("Field 'id' not found.");
  });

  it('matches the variables that documents are validated against', () => {
    const work = workOf({ steps: [{}], targets: ['eu'] });
    const stepScope = stepScopeIn({ target: true });
    expect(Object.keys(stepVariables(work, 0)).sort()).toEqual(
      [...(stepScope.variables ?? [])].sort(),
    );
    expect(stepScope.variables).toEqual([
      ...(stepConditionScopeIn({ target: true }).variables ?? []),
      'secrets',
    ]);
    expect(Object.keys(promotionVariables({ ...work, facts }))).not.toContain(
      'vars',
    );
  });
});
