import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { Gate, Policy } from '@promotions/backstage-plugin-promotions-common';
import { makePolicy } from '../../__testUtils__/build';
import { FakeMatrix } from '../../__testUtils__/fake/FakeMatrix';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { fill } from '../../__testUtils__/fill';
import { renderOnEntity } from '../../__testUtils__/render';
import { PolicyDraft } from '../RuleForm/ruleRequests';
import { submit } from '../../__testUtils__/submit';
import { PoliciesPage } from './PoliciesPage';

/** One gate of each kind, with all of its settings. */
const GATES: { [K in Gate['kind']]: Extract<Gate, { kind: K }> } = {
  approval: {
    kind: 'approval',
    name: 'a',
    count: 2,
    from: ['owner', 'group:default/release'],
    preventSelfApproval: false,
    expiresAfter: 86_400_000,
  },
  check: {
    kind: 'check',
    name: 'b',
    uses: 'http',
    config: { url: 'https://example.com', headers: { A: '1' }, codes: [200] },
    expect: 'status == "True"',
    ttl: 1500,
    timeout: 200,
    giveUpAfter: 60_000,
  },
  condition: {
    kind: 'condition',
    name: 'c',
    stage: 'dev',
    environment: 'test',
    type: 'Smoke',
    target: 'eu',
    equals: 'a, b',
    notEquals: 'c',
    in: ['a, b', 'd'],
    matches: 'a.*',
    for: 90_000,
    sameFreight: true,
  },
  dependency: {
    kind: 'dependency',
    name: 'd',
    relation: 'dependsOn',
    stage: 'prod',
    constraint: '^2.0.0',
  },
  expression: { kind: 'expression', name: 'e', expression: '1 < 2' },
  lock: { kind: 'lock', name: 'f', lock: 'database' },
  noUpstreamFailure: { kind: 'noUpstreamFailure', name: 'g' },
  verifiedIn: { kind: 'verifiedIn', name: 'h', environment: 'qa', soak: 1000 },
  wait: { kind: 'wait', name: 'i', duration: 3_600_000 },
  window: {
    kind: 'window',
    name: 'j',
    allow: [
      { schedule: '0 9 * * 1-5', duration: 1000, timeZone: 'Asia/Tokyo' },
      { schedule: '0 9 1 * *', duration: 1000, timeZone: 'UTC' },
    ],
    deny: [{ from: '2026-12-24T18:00:30.500Z' }],
  },
};

const UPDATED_AT = '2026-12-01T00:00:00.000Z';

const ours = (changes: Partial<Policy> = {}) =>
  makePolicy('ours', {
    source: 'database',
    autoPromotion: false,
    updatedAt: UPDATED_AT,
    ...changes,
  });

const click = async (text: string) =>
  userEvent.click(await screen.findByText(text));
const type = (label: RegExp, text: string) =>
  fill(screen.getByLabelText(label), text);

async function open(button: string, ...policies: Policy[]) {
  const api = new FakePromotionsApi();
  api.policies = policies;
  const matrix = new FakeMatrix();
  renderOnEntity(<PoliciesPage />, api, {
    fleet: {
      getFleetChoices: () => matrix.getFleetChoices(),
      previewPolicy: async ({ stages = [], draft }) => ({
        pipelines: 3,
        stages: 3 * stages.length,
        environments: stages,
        items: [],
        warnings: (draft?.fields as PolicyDraft).autoRollback
          ? ['No effect on automatic rollback: policy all decides.']
          : [],
      }),
    },
  });
  await click(button);
  return api;
}

async function save(button = 'Save') {
  await submit(button);
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
}

describe('PolicyDialog', () => {
  it('creates a policy, with a preview of its stages', async () => {
    const api = await open('New policy');
    await type(/^Name/, 'careful');
    await click('Selected stages');
    await type(/^Stage names/, 'prod');
    await screen.findByText('3 stages of 3 pipelines in prod');
    await click('Add filter');
    await fill(screen.getByRole('textbox', { name: /^Owners/ }), 'team-a');
    await click('Add label');
    await userEvent.keyboard('risk{Tab}high');
    await userEvent.click(
      within(
        screen.getByRole('radiogroup', { name: 'Automatic rollback' }),
      ).getByLabelText('On'),
    );
    await screen.findByText(
      'No effect on automatic rollback: policy all decides.',
    );
    await type(/^Grace period/, '5m');
    await click('Add requirement');
    await click('Component owner');
    await save('Create');
    expect(api.policies).toEqual([
      makePolicy('careful', {
        source: 'database',
        stages: ['prod'],
        entities: { 'spec.owner': { $in: ['team-a'] } },
        labels: { risk: 'high' },
        autoRollback: true,
        rollbackGracePeriod: 300_000,
        gates: [
          {
            kind: 'approval',
            name: 'approval',
            count: 1,
            from: ['owner'],
            preventSelfApproval: true,
          },
        ],
      }),
    ]);
  });

  it('limits automatic promotion, and drops the limit with it', async () => {
    const api = await open('Edit', ours({ autoPromotion: true }));
    await click('Patch and minor');
    await save();
    expect(api.policies[0].maxAutoChange).toBe('minor');
    await screen.findByText(/is on for patch and minor changes only/);

    await click('Edit');
    await userEvent.click(screen.getAllByLabelText('Off')[0]);
    await save();
    expect(api.policies[0].maxAutoChange).toBeUndefined();
  });

  it('lets automation overwrite outside changes, as long as there is any', async () => {
    const api = await open('Edit', ours({ autoPromotion: true }));
    await userEvent.click(screen.getByLabelText(/^Overwrite changes/));
    await save();
    expect(api.policies[0].overwriteOutsideChanges).toBe(true);
    await screen.findByText(/^Automation overwrites changes/);

    await click('Edit');
    await userEvent.click(screen.getAllByLabelText('Off')[0]);
    await save();
    expect(api.policies[0].overwriteOutsideChanges).toBeUndefined();
  });

  it('allows versions that have not run, as long as promotion is automatic', async () => {
    const api = await open('Edit', ours({ autoPromotion: true }));
    await userEvent.click(screen.getByLabelText(/^Promote versions that have/));
    await save();
    expect(api.policies[0].allowIdleUpstream).toBe(true);
    await screen.findByText('Also promotes versions that have not run yet');

    await click('Edit');
    await userEvent.click(screen.getAllByLabelText('Off')[0]);
    await save();
    expect(api.policies[0].allowIdleUpstream).toBeUndefined();
  });

  describe('rollback triggers', () => {
    const trigger = (name: string) =>
      screen.getByRole('checkbox', { name: new RegExp(`^Failed ${name}`) });
    const turnRollback = (state: string) =>
      userEvent.click(screen.getAllByLabelText(state)[1]);

    it('are not added to a policy unless they change', async () => {
      const api = await open('Edit', ours({ autoRollback: true }));
      expect(trigger('step')).not.toBeChecked();
      await turnRollback('Off');
      await turnRollback('On');
      await userEvent.click(trigger('step'));
      await userEvent.click(trigger('step'));
      await save();
      expect(api.policies[0].rollbackOn).toBeUndefined();
      await screen.findByText(/^Rolls back on: .*, failed health check$/);
    });

    it('start without steps, and are dropped with automatic rollback', async () => {
      const api = await open('Edit', ours({ autoPromotion: true }));
      await turnRollback('On');
      expect(trigger('step')).not.toBeChecked();
      await userEvent.click(trigger('verification'));
      await save();
      expect(api.policies[0].rollbackOn).toEqual(['deployment', 'health']);

      await click('Edit');
      await turnRollback('Off');
      await save();
      expect(api.policies[0].rollbackOn).toBeUndefined();
    });

    it('must not be empty', async () => {
      const api = await open(
        'Edit',
        ours({ autoRollback: true, rollbackOn: ['health'] }),
      );
      await userEvent.click(trigger('health check'));
      await submit('Save');
      expect(screen.getByText(/^Select at least one, or/)).toBeVisible();
      expect(api.policies[0].rollbackOn).toEqual(['health']);
    });
  });

  it('requires a name, a scope and an effect', async () => {
    const api = await open('New policy');
    await submit('Create');
    expect(screen.getByLabelText(/^Name/)).toHaveFocus();
    expect(screen.getByText(/^Choose which stages/)).toBeVisible();
    expect(screen.getByText(/^Set automatic promotion or/)).toBeVisible();
    expect(api.policies).toEqual([]);
  });

  it('retains every setting that the user did not edit', async () => {
    const policy = ours({
      stages: ['prod', 'Eu, us'],
      environments: ['production'],
      entities: { kind: 'Component', $not: { 'spec.type': 'website' } },
      labels: { risk: '' },
      autoRollback: false,
      rollbackOn: ['steps', 'health'],
      rollbackGracePeriod: 0,
      position: -3,
      gates: Object.values(GATES),
    });
    const api = await open('Edit', policy);
    await type(/^Description/, 'New');
    await save();
    expect(api.policies).toEqual([
      { ...policy, description: 'New', updatedAt: undefined },
    ]);
  });

  it('retains a filter without inputs when another is edited', async () => {
    const not = { $not: { 'spec.type': 'website' } };
    const api = await open(
      'Edit',
      ours({ entities: { $all: [not, { 'spec.system': 'shop' }] } }),
    );
    expect(screen.getByText('Where not (type is website)')).toBeVisible();
    await userEvent.type(screen.getByDisplayValue('shop'), ', pay');
    await save();
    expect(api.policies[0].entities).toEqual({
      $all: [not, { 'spec.system': { $in: ['shop', 'pay'] } }],
    });
  });

  it("shows the backend's error at the field of a gate", async () => {
    const api = await open('Edit', ours({ gates: [GATES.lock] }));
    await click('Add requirement');
    await userEvent.keyboard('{Enter}');
    await userEvent.click(screen.getByRole('option', { name: 'Expression' }));
    const expression = screen.getByRole('textbox', { name: /^Expression/ });
    await userEvent.type(expression, '1 <');
    await submit('Save');
    await waitFor(() => expect(expression).toHaveFocus());
    expect(expression).toBeInvalid();

    await userEvent.type(expression, ' 2');
    await userEvent.click(
      screen.getByLabelText('Remove Mandatory requirements, item 1'),
    );
    await save();
    expect(api.policies[0].gates).toEqual([
      { ...GATES.expression, name: 'expression' },
    ]);
  });

  it("does not overwrite another administrator's change", async () => {
    const api = await open('Edit', ours());
    const theirs = ours({ position: 7, updatedAt: '2026-12-02T00:00:00.000Z' });
    api.policies = [theirs];
    await type(/^Description/, 'Mine');
    await submit('Save');
    expect(await screen.findByRole('alert')).toHaveTextContent(
      'Another administrator changed this',
    );
    // The refreshed list must not make a second attempt succeed.
    await screen.findByText('Load latest version');
    await submit('Save');
    expect(api.policies).toEqual([theirs]);

    await click('Load latest version');
    await type(/^Description/, 'Mine');
    await save();
    expect(api.policies).toMatchObject([{ position: 7, description: 'Mine' }]);
  });
});
