import { PERMISSIONS, useCompany } from './lib/Company';
import { refusalOf } from './lib/refusals';
import { overlayPath } from './lib/teams';

const GATE = 'release/release';
const FREEZE = {
  name: 'incident',
  reason: 'Incident',
  windows: [{ from: '2020-01-01T00:00:00Z' }],
};

describe.each(PERMISSIONS)('with permissions %s', permissions => {
  const company = useCompany({ permissions, setUp: 'recipe' });
  const target = { stage: 'prod', freight: '1.1.0' };
  const override = { ...target, override: [GATE], reason: 'Urgent' };
  const production = () =>
    company.github.repo.file(overlayPath('orders', 'prod'));

  beforeAll(async () => {
    await company.declare('orders', spec => {
      spec.stages = [{ name: 'dev' }, { name: 'prod' }];
    });
    await company.publish('orders', '1.1.0');
  });

  it.each([
    ['a visitor', 'vera'],
    ['the owner of another component', 'paul'],
  ])('%s is refused every write, and learns the key', async (_, user) => {
    const client = company.backend.as(user);
    const dev = { ...target, stage: 'dev' };
    const before = await company.refs();
    const calls = {
      releaseManagers: [
        () => client.createPromotion('orders', dev),
        () => client.refreshPipeline('orders'),
        () =>
          client.createFreight('orders', {
            artifacts: [{ kind: 'generic', name: 'orders', version: '2.0.0' }],
          }),
        () => client.clearFreight('orders', { ...target, reason: 'Urgent' }),
        () => client.rejectFreight('orders', { ...dev, reason: 'Bad' }),
        () => client.createFreeze(FREEZE),
      ],
      admins: [
        () =>
          client.overrideGates('orders', {
            ...target,
            gates: [GATE],
            reason: 'Urgent',
            expiresAt: new Date(Date.now() + 60_000).toISOString(),
          }),
        () => client.createPolicy({ name: 'all', autoPromotion: true }),
        () => client.createEnvironment({ name: 'lab' }),
      ],
      auditors: [() => client.listChangeLog({})],
    };

    for (const [role, list] of Object.entries(calls)) {
      for (const call of list) {
        expect(await refusalOf(call())).toContain(
          `adds \`user:default/${user}\`, or one of your groups, to \`permission.promotions.${role}\``,
        );
      }
    }
    expect(await company.refs()).toEqual(before);
    expect(await client.listPermissions()).toEqual({ permissions: [] });
    expect(
      (await client.getBoard('orders')).stages[0].permissions,
    ).toMatchObject({ promote: false, override: false });
  });

  it('only a role can end a freeze', async () => {
    const { id } = await company.backend.as('rita').createFreeze(FREEZE);

    for (const user of ['vera', 'olga']) {
      expect(
        await refusalOf(company.backend.as(user).deleteFreeze(id)),
      ).toContain('promotions.freeze.manage');
    }
    expect(await company.backend.as('rita').listPermissions()).toEqual({
      permissions: ['promotions.freeze.manage'],
    });
    await company.backend.as('adam').deleteFreeze(id);
  });

  it('without roles, an owner promotes, but overrides nothing', async () => {
    await company.restart(undefined, {
      roles: { admins: [], releaseManagers: [] },
    });
    const promotion = await company.promote('orders', 'dev', '1.1.0');
    const owner = company.backend.as('olga');

    expect(promotion.phase).toBe('Succeeded');
    expect(
      await refusalOf(owner.createPromotion('orders', override)),
    ).toContain('`permission.promotions.admins`');
    expect(await production()).not.toContain('1.1.0');
  });

  it('a token without restrictions neither overrides, skips nor administers', async () => {
    const token = company.backend.asService('external:ingestion');
    const calls = {
      'gate.override': () => token.createPromotion('orders', override),
      'freight.approve': () =>
        token.clearFreight('orders', { ...target, reason: 'Urgent' }),
      'freeze.manage': () => token.createFreeze(FREEZE),
      'policy.manage': () =>
        token.createPolicy({ name: 'all', autoPromotion: true }),
      'environment.manage': () => token.createEnvironment({ name: 'lab' }),
      'template.manage': () => token.listTemplates(),
    };

    for (const [name, call] of Object.entries(calls)) {
      expect(await refusalOf(call())).toMatch(
        new RegExp(`accessRestrictions: .*, promotions.${name}\\]`),
      );
    }
    expect(await production()).not.toContain('1.1.0');
  });

  it('such a token still requests a promotion, and one that lists the permission overrides', async () => {
    const token = company.backend.asService('external:ci');
    const requested = await token.createPromotion('orders', {
      ...target,
      request: true,
    });
    expect(requested.promotion?.phase).toBe('Pending');

    await company.backend.serviceClient.createPromotion('orders', override);
    await company.ended(requested.promotion!.id);
    expect(await production()).toContain('1.1.0');
  });
});
