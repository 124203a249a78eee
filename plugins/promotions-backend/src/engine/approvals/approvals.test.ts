import { mockServices } from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import {
  Gate,
  PromotionRefusedError,
} from '@promotions/backstage-plugin-promotions-common';
import {
  describeAnyDatabase,
  describeSqlite,
} from '@promotions/testkit/databases';
import {
  ADA,
  aPolicy,
  approvalGate,
  boardStages,
  createTestEngine,
  linearPipeline,
  RITA,
  TestEngine,
  UMA,
} from '@promotions/testkit/engine';
import { CatalogPeople } from '../../catalog/people';
import { Actor } from '../callers';

/** Requests a promotion to dev that may wait. */
async function request(setup: TestEngine, freight: string, actor = ADA) {
  const { promotion } = await setup.engine.createPromotion(
    setup.id,
    { stage: 'dev', freight, request: true },
    actor,
  );
  return promotion!;
}

const vote = (
  setup: TestEngine,
  freight: string,
  actor: Actor,
  options: { gate?: string; decision?: 'approve' | 'reject' } = {},
) =>
  setup.engine.approve(
    setup.id,
    {
      stage: 'dev',
      freight,
      gate: options.gate ?? 'release',
      decision: options.decision ?? 'approve',
    },
    actor,
  );

const withGates = (...gates: Gate[]) => ({
  pipeline: linearPipeline({ dev: gates }),
});

describeAnyDatabase('a promotion request', databases => {
  it('waits for approvals and starts with the last one', async () => {
    const setup = await createTestEngine(
      databases,
      withGates(approvalGate('release', { count: 2 })),
    );
    const freight = await setup.freight('1.0.0');
    await expect(
      setup.engine.createPromotion(setup.id, { stage: 'dev', freight }, ADA),
    ).rejects.toThrow(/is not ready for dev\. release: /);
    expect(await request(setup, freight)).toMatchObject({
      phase: 'Pending',
      message: expect.stringContaining('2'),
      decision: { verdict: 'Waiting' },
    });

    expect(await vote(setup, freight, RITA)).toMatchObject({
      verdict: 'Waiting',
    });
    expect(await setup.promotions()).toMatchObject([{ phase: 'Pending' }]);
    expect(await vote(setup, freight, UMA)).toMatchObject({
      verdict: 'Eligible',
    });
    expect(await setup.promotions()).toMatchObject([
      { phase: 'Running', decision: { verdict: 'Eligible' } },
    ]);
    expect(await setup.timelineKinds()).toEqual(
      expect.arrayContaining([
        'promotion.created',
        'gate.approved',
        'gate.approved',
        'promotion.started',
      ]),
    );
  });

  it('is refused with the reason while it is blocked', async () => {
    const setup = await createTestEngine(
      databases,
      withGates(approvalGate('release')),
    );
    const freight = await setup.freight('1.0.0');
    await setup.engine.rejectFreight(
      setup.id,
      { freight, reason: 'CVE.' },
      RITA,
    );
    const refused = await request(setup, freight).catch(error => error);
    expect(refused).toBeInstanceOf(PromotionRefusedError);
    expect(refused.message).toMatch(/is not ready for dev\. .*CVE/);
    expect(refused.decision.verdict).toBe('Blocked');
    expect(await setup.promotions()).toEqual([]);
  });

  it('stays pending with the reason when a requirement becomes unmet', async () => {
    const setup = await createTestEngine(
      databases,
      withGates(approvalGate('release')),
    );
    const freight = await setup.freight('1.0.0');
    await request(setup, freight);
    await vote(setup, freight, RITA, { decision: 'reject' });
    expect(await setup.promotions()).toMatchObject([
      { phase: 'Pending', message: expect.stringContaining('rita') },
    ]);
  });

  it('starts immediately if nothing blocks it', async () => {
    const setup = await createTestEngine(databases);
    const freight = await setup.freight('1.0.0');
    await request(setup, freight);
    expect(await setup.promotions()).toMatchObject([{ phase: 'Running' }]);
  });
});

describeAnyDatabase('approving', databases => {
  const RELEASE = { from: ['group:default/release'] };
  const people = {
    members: {
      'group:default/release': ['user:default/rita', 'group:default/night'],
      'group:default/night': ['user:default/uma'],
    },
  };

  it("is limited to the gate's approvers, including nested groups, and names them to others", async () => {
    const setup = await createTestEngine(databases, {
      ...withGates(approvalGate('release', { ...RELEASE, count: 2 })),
      people,
    });
    const freight = await setup.freight('1.0.0');
    await expect(vote(setup, freight, ADA)).rejects.toMatchObject({
      name: 'NotAllowedError',
      message:
        'You are not an approver for the requirement release of dev. Approvers: group:default/release.',
    });
    await vote(setup, freight, RITA);
    expect(await vote(setup, freight, UMA)).toMatchObject({
      verdict: 'Eligible',
    });
  });

  it.each(['approve', 'reject'] as const)(
    'refuses a service that tries to %s, even if the gate names no approvers',
    async decision => {
      const setup = await createTestEngine(
        databases,
        withGates(approvalGate('release')),
      );
      const freight = await setup.freight('1.0.0');
      const ci: Actor = { ref: 'service:ci', kind: 'service' };
      await expect(
        vote(setup, freight, ci, { decision }),
      ).rejects.toMatchObject({
        name: 'NotAllowedError',
        message:
          'Only users can approve, and service:ci is a service. Use user credentials.',
      });
      expect((await setup.store.readSnapshot(setup.id))!.approvals).toEqual([]);
    },
  );

  it('refuses self-approval regardless of the case of the user ref', async () => {
    const setup = await createTestEngine(
      databases,
      withGates(approvalGate('release')),
    );
    const freight = await setup.freight('1.0.0');
    await request(setup, freight, { ref: 'user:default/Ada', kind: 'person' });
    await expect(vote(setup, freight, ADA)).rejects.toMatchObject({
      name: 'NotAllowedError',
      message: expect.stringContaining('does not allow self-approval'),
    });
  });

  it('refuses self-approval but accepts another user', async () => {
    const setup = await createTestEngine(
      databases,
      withGates(approvalGate('release')),
    );
    const freight = await setup.freight('1.0.0');
    await request(setup, freight, ADA);
    await expect(vote(setup, freight, ADA)).rejects.toMatchObject({
      name: 'NotAllowedError',
      message: expect.stringContaining('does not allow self-approval'),
    });
    await vote(setup, freight, RITA);
    expect(await setup.promotions()).toMatchObject([{ phase: 'Running' }]);
  });

  it('counts self-approval if the gate allows it', async () => {
    const setup = await createTestEngine(
      databases,
      withGates(approvalGate('release', { preventSelfApproval: false })),
    );
    const freight = await setup.freight('1.0.0');
    await request(setup, freight, ADA);
    await vote(setup, freight, ADA);
    expect(await setup.promotions()).toMatchObject([{ phase: 'Running' }]);
  });

  it('lets the requester reject', async () => {
    const setup = await createTestEngine(
      databases,
      withGates(approvalGate('release')),
    );
    const freight = await setup.freight('1.0.0');
    await request(setup, freight, ADA);
    expect(
      await vote(setup, freight, ADA, { decision: 'reject' }),
    ).toMatchObject({ verdict: 'Blocked' });
  });

  it("is possible before a request, but does not count for the approver's own request", async () => {
    const setup = await createTestEngine(
      databases,
      withGates(approvalGate('release')),
    );
    const freight = await setup.freight('1.0.0');
    await vote(setup, freight, ADA);
    expect(await request(setup, freight, ADA)).toMatchObject({
      phase: 'Pending',
    });
    await setup.engine.abortPromotion((await setup.promotions())[0].id, ADA);
    await setup.settle();
    setup.advanceSeconds(1);
    await request(setup, freight, RITA);
    expect((await setup.promotions())[0]).toMatchObject({
      phase: 'Running',
      requestedBy: RITA.ref,
    });
  });

  it('counts in the decision for approvers, who are not taken for the requester', async () => {
    const setup = await createTestEngine(
      databases,
      withGates(approvalGate('release')),
    );
    const freight = await setup.freight('1.0.0');
    await vote(setup, freight, RITA);
    const verdict = async (forApprovers: boolean) => {
      const query = { stage: 'dev', freight, forApprovers };
      return (await setup.engine.decisions(setup.id, query, RITA)).items[0]
        .verdict;
    };
    expect(await verdict(true)).toBe('Eligible');
    expect(await verdict(false)).toBe('Waiting');
  });

  it('is idempotent', async () => {
    const setup = await createTestEngine(
      databases,
      withGates(approvalGate('release', { count: 2 })),
    );
    const freight = await setup.freight('1.0.0');
    const first = await vote(setup, freight, RITA);
    await setup.settle();
    const before = await setup.store.readSnapshot(setup.id);
    setup.advanceSeconds(60);
    const again = await vote(setup, freight, RITA);
    expect(again.requirements).toEqual(first.requirements);
    expect(await setup.store.readSnapshot(setup.id)).toEqual(before);
  });

  it('renews an expired approval', async () => {
    const setup = await createTestEngine(
      databases,
      withGates(approvalGate('release', { count: 2, expiresAfter: 60_000 })),
    );
    const freight = await setup.freight('1.0.0');
    await vote(setup, freight, RITA);
    setup.advanceSeconds(60);
    await vote(setup, freight, RITA);
    expect(await vote(setup, freight, UMA)).toMatchObject({
      verdict: 'Eligible',
    });
  });

  it('expires while the promotion waits for something else', async () => {
    const setup = await createTestEngine(
      databases,
      withGates(
        approvalGate('release', { expiresAfter: 60_000 }),
        approvalGate('security'),
      ),
    );
    const freight = await setup.freight('1.0.0');
    await request(setup, freight);
    await vote(setup, freight, RITA);
    setup.advanceSeconds(60);
    await setup.settle();
    expect(
      await vote(setup, freight, RITA, { gate: 'security' }),
    ).toMatchObject({ verdict: 'Waiting' });
    expect(await setup.promotions()).toMatchObject([{ phase: 'Pending' }]);
  });

  it("replaces the user's earlier rejection", async () => {
    const setup = await createTestEngine(
      databases,
      withGates(approvalGate('release')),
    );
    const freight = await setup.freight('1.0.0');
    await vote(setup, freight, RITA, { decision: 'reject' });
    expect(await vote(setup, freight, UMA)).toMatchObject({
      verdict: 'Blocked',
    });
    setup.advanceSeconds(1);
    expect(await vote(setup, freight, RITA)).toMatchObject({
      verdict: 'Eligible',
    });
    const { approvals } = (await setup.store.readSnapshot(setup.id))!;
    expect(approvals.map(({ by, decision }) => [by, decision]).sort()).toEqual(
      [
        [RITA.ref, 'approve'],
        [UMA.ref, 'approve'],
      ].sort(),
    );
  });

  it('applies to one gate only', async () => {
    const setup = await createTestEngine(
      databases,
      withGates(approvalGate('release'), approvalGate('security')),
    );
    const freight = await setup.freight('1.0.0');
    const { requirements } = await vote(setup, freight, RITA);
    expect(
      requirements.flatMap(({ id, status, kind }) =>
        kind === 'approval' ? [[id, status]] : [],
      ),
    ).toEqual([
      ['release', 'Met'],
      ['security', 'Waiting'],
    ]);
  });

  it('records the decision at that time in the timeline', async () => {
    const setup = await createTestEngine(
      databases,
      withGates(approvalGate('release')),
    );
    const freight = await setup.freight('1.0.0');
    await setup.engine.approve(
      setup.id,
      {
        stage: 'dev',
        freight,
        gate: 'release',
        decision: 'approve',
        comment: 'Looks good.',
      },
      RITA,
    );
    const { items } = await setup.store.listTimeline(setup.id, { limit: 10 });
    expect(items.find(({ kind }) => kind === 'gate.approved')).toMatchObject({
      actor: RITA.ref,
      stage: 'dev',
      freight,
      message: expect.stringContaining('Looks good.'),
      data: { gate: 'release', decision: { verdict: 'Eligible' } },
    });
  });

  it("identifies a policy's gate by policy and gate name", async () => {
    const setup = await createTestEngine(databases, {
      policies: [
        aPolicy('careful', {
          stages: ['dev'],
          gates: [approvalGate('release')],
        }),
      ],
    });
    const freight = await setup.freight('1.0.0');
    await request(setup, freight);
    await expect(vote(setup, freight, RITA)).rejects.toThrow(
      'gate: unknown requirement or freeze release in dev. Available: careful/release.',
    );
    await vote(setup, freight, RITA, { gate: 'careful/release' });
    expect(await setup.promotions()).toMatchObject([{ phase: 'Running' }]);
  });

  it.each<[string, object, string]>([
    ['stage', { stage: 'nowhere' }, 'InputError'],
    ['freight', { freight: 'never-heard-of' }, 'InputError'],
    ['gate', { gate: 'nothing' }, 'InputError'],
    ['approval gate', { gate: 'slow' }, 'InputError'],
  ])('refuses an unknown %s', async (_, invalid, name) => {
    const setup = await createTestEngine(
      databases,
      withGates(approvalGate('release'), {
        kind: 'wait',
        name: 'slow',
        duration: 1000,
      }),
    );
    const freight = await setup.freight('1.0.0');
    await expect(
      setup.engine.approve(
        setup.id,
        {
          stage: 'dev',
          freight,
          gate: 'release',
          decision: 'approve',
          ...invalid,
        },
        RITA,
      ),
    ).rejects.toMatchObject({ name });
  });

  it('refuses freight that the stage no longer accepts, and an archived pipeline', async () => {
    const pipeline = linearPipeline({ dev: [approvalGate('release')] });
    pipeline.origins.push({
      name: 'other',
      subscriptions: [],
      creation: 'Automatic',
    });
    const setup = await createTestEngine(databases, { pipeline });
    const { freight } = await setup.engine.createFreight(
      setup.id,
      {
        origin: 'other',
        artifacts: [{ kind: 'generic', name: 'app', version: '1' }],
      },
      ADA,
    );
    await expect(vote(setup, freight.id, RITA)).rejects.toMatchObject({
      name: 'ConflictError',
      message: expect.stringContaining('no longer takes versions from other'),
    });

    const { entityRef } = (await setup.store.getPipeline(setup.id))!;
    await setup.store.archivePipelines(entityRef, [], setup.clock.now);
    const { freight: ours } = (await setup.store.readSnapshot(setup.id))!;
    await expect(vote(setup, ours[0].id, RITA)).rejects.toMatchObject({
      name: 'ConflictError',
    });
  });
});

describeAnyDatabase('withdrawing', databases => {
  const withdraw = (setup: TestEngine, freight: string, actor: Actor) =>
    setup.engine.withdrawApproval(
      setup.id,
      { stage: 'dev', freight, gate: 'release' },
      actor,
    );

  it("removes only the caller's own approval", async () => {
    const setup = await createTestEngine(
      databases,
      withGates(approvalGate('release', { count: 2 })),
    );
    const freight = await setup.freight('1.0.0');
    await request(setup, freight);
    await vote(setup, freight, RITA);
    await expect(withdraw(setup, freight, UMA)).rejects.toMatchObject({
      name: 'NotFoundError',
    });
    expect(await withdraw(setup, freight, RITA)).toMatchObject({
      verdict: 'Waiting',
    });
    await vote(setup, freight, UMA);
    expect(await setup.promotions()).toMatchObject([{ phase: 'Pending' }]);
    expect(await setup.timelineKinds()).toContain('gate.approvalWithdrawn');
  });

  it('a rejection lets the request start', async () => {
    const setup = await createTestEngine(
      databases,
      withGates(approvalGate('release')),
    );
    const freight = await setup.freight('1.0.0');
    await request(setup, freight);
    await vote(setup, freight, RITA, { decision: 'reject' });
    await vote(setup, freight, UMA);
    expect(await setup.promotions()).toMatchObject([{ phase: 'Pending' }]);
    await withdraw(setup, freight, RITA);
    expect(await setup.promotions()).toMatchObject([{ phase: 'Running' }]);
  });

  it('does not stop a running promotion', async () => {
    const setup = await createTestEngine(
      databases,
      withGates(approvalGate('release')),
    );
    const freight = await setup.freight('1.0.0');
    await request(setup, freight);
    await vote(setup, freight, RITA);
    await withdraw(setup, freight, RITA);
    await setup.settle();
    expect(await setup.promotions()).toMatchObject([{ phase: 'Running' }]);
  });
});

describeAnyDatabase('freight that is too old for the snapshot', databases => {
  it('is evaluated with its approvals', async () => {
    const setup = await createTestEngine(
      databases,
      withGates(approvalGate('release')),
    );
    const { store } = setup;
    const old = await setup.freight('1.0.0');
    await vote(setup, old, RITA);
    await setup.freight('2.0.0');
    const readSnapshot = store.readSnapshot.bind(store);
    jest
      .spyOn(store, 'readSnapshot')
      .mockImplementation((id, options) =>
        readSnapshot(id, { freightLimit: 1, ...options }),
      );
    const { items } = await setup.engine.decisions(
      setup.id,
      { stage: 'dev', freight: old },
      UMA,
    );
    expect(items).toMatchObject([{ verdict: 'Eligible' }]);
    await setup.engine.createPromotion(
      setup.id,
      { stage: 'dev', freight: old },
      UMA,
    );
    expect(await setup.promotions()).toMatchObject([{ phase: 'Running' }]);
  });
});

describeSqlite('while the catalog is unavailable', databases => {
  const withCatalog = async () => {
    const setup = await createTestEngine(
      databases,
      withGates(approvalGate('release', { from: ['group:default/release'] })),
    );
    const catalog = catalogServiceMock({
      entities: [
        {
          apiVersion: 'backstage.io/v1alpha1',
          kind: 'Group',
          metadata: { name: 'release', namespace: 'default' },
          relations: [{ type: 'hasMember', targetRef: 'user:default/rita' }],
        },
      ],
    });
    setup.access.people = new CatalogPeople({
      catalog,
      auth: mockServices.auth(),
      logger: mockServices.logger.mock(),
      now: () => setup.clock.now,
      maxAgeMs: 30_000,
    });
    const state = { down: true };
    const answer = catalog.getEntitiesByRefs.bind(catalog);
    jest
      .spyOn(catalog, 'getEntitiesByRefs')
      .mockImplementation(async (...args) => {
        if (state.down) {
          throw new Error('down');
        }
        return answer(...args);
      });
    return { ...setup, state };
  };

  it('refuses approvals, and reevaluates waiting promotions when it recovers', async () => {
    const setup = await withCatalog();
    const freight = await setup.freight('1.0.0');
    await request(setup, freight);
    expect(await setup.promotions()).toMatchObject([
      {
        phase: 'Pending',
        message: expect.stringContaining('The catalog is unavailable.'),
      },
    ]);
    await expect(vote(setup, freight, RITA)).rejects.toMatchObject({
      name: 'ServiceUnavailableError',
      message: expect.stringContaining('The catalog is unavailable.'),
    });
    expect(await setup.engine.inboxOf(setup.id, ['dev'], RITA)).toEqual([]);
    expect(await setup.store.nextWakeAt()).toBe(
      new Date(setup.clock.now.getTime() + 30_000).toISOString(),
    );

    setup.state.down = false;
    setup.advanceSeconds(30);
    await setup.settle();
    expect(await setup.promotions()).toMatchObject([
      { phase: 'Pending', message: expect.stringContaining('from release') },
    ]);
    expect(await setup.engine.inboxOf(setup.id, ['dev'], RITA)).toHaveLength(1);
    await vote(setup, freight, RITA);
    expect(await setup.promotions()).toMatchObject([{ phase: 'Running' }]);
  });

  it("evaluates at the time of the catalog's response, not of the request", async () => {
    const setup = await createTestEngine(databases, {
      pipeline: linearPipeline({
        dev: [
          approvalGate('release', { from: ['user:default/rita'] }),
          {
            kind: 'window',
            name: 'evening',
            allow: [],
            deny: [{ from: '2026-01-10T12:00:10.000Z' }],
          },
        ],
      }),
    });
    const freight = await setup.freight('1.0.0');
    await vote(setup, freight, RITA);
    const { people } = setup.access;
    setup.access.people = {
      ...people,
      directoryFor: async (...args) => {
        const directory = await people.directoryFor(...args);
        setup.advanceSeconds(20);
        return directory;
      },
    };
    await expect(request(setup, freight)).rejects.toThrow('evening');
    expect(await setup.promotions()).toEqual([]);
  });

  it('still finishes promotions, accepts events and serves boards', async () => {
    const setup = await withCatalog();
    setup.state.down = false;
    const freight = await setup.freight('1.0.0');
    await request(setup, freight);
    await vote(setup, freight, RITA);
    setup.state.down = true;
    setup.advanceSeconds(3600);
    await setup.finish('dev');
    expect(await setup.promotions('dev')).toMatchObject([
      { phase: 'Succeeded' },
    ]);
    expect(await setup.event('e1', 'dev', '1.0.0')).toMatchObject({
      status: 202,
    });
    const [dev] = await boardStages(setup);
    expect(dev.current).toMatchObject([{ freight }]);
    const [decision] = (
      await setup.engine.decisions(setup.id, { stage: 'dev', freight }, UMA)
    ).items;
    expect(decision).toMatchObject({ verdict: 'Waiting' });
    await setup.engine.createPromotion(
      setup.id,
      { stage: 'staging', freight },
      UMA,
    );
    expect(await setup.promotions('staging')).toMatchObject([
      { phase: 'Running' },
    ]);
  });
});
