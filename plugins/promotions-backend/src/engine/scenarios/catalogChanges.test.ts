import { ServiceUnavailableError } from '@backstage/errors';
import { Gate } from '@promotions/backstage-plugin-promotions-common';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  aPolicy,
  approvalGate,
  createTestEngine,
  linearPipeline,
} from '@promotions/testkit/engine';
import { OutboxRecorder } from '../../integrations/outbox/__testUtils__/OutboxRecorder';

const TEAM = 'group:default/release';
const RITA = 'user:default/rita';

describeAnyDatabase('a change in the catalog', databases => {
  async function setUp(
    gate: Gate,
    options: { targetRef?: string; isMandatory?: boolean } = {},
  ) {
    const { targetRef, isMandatory } = options;
    /** Simulates the catalog: the members of groups, and an empty list for other entities. */
    const catalog = { entities: {} as Record<string, string[]>, isDown: false };
    const setup = await createTestEngine(databases, {
      pipeline: linearPipeline(isMandatory ? {} : { dev: [gate] }),
      policies: isMandatory ? [aPolicy('all', { gates: [gate] })] : [],
      document: {
        entity: {
          relations: targetRef ? [{ type: 'dependsOn', targetRef }] : [],
        },
      },
      access: {
        people: {
          directoryFor: async () => ({
            owners: [],
            members: catalog.entities,
            unknownUsers: [],
          }),
          async findUnknown(refs) {
            if (catalog.isDown) {
              throw new ServiceUnavailableError('The catalog is unavailable.');
            }
            return refs.filter(ref => !catalog.entities[ref]);
          },
        },
      },
    });
    const request = {
      stage: 'dev',
      freight: await setup.freight('1.0.0'),
      request: true,
    };
    return {
      ...setup,
      catalog,
      submit: (dryRun = false) =>
        setup.engine.createPromotion(setup.id, { ...request, dryRun }, ADA),
      async afterMinutes(minutes: number) {
        setup.advanceSeconds(minutes * 60);
        await setup.settle();
        return (await setup.promotions())[0];
      },
    };
  }

  const dependency: Gate = {
    kind: 'dependency',
    name: 'deps',
    relation: 'dependsOn',
    stage: 'dev',
  };
  const PAYMENTS = 'component:default/paymnets';

  it.each([false, true])(
    'blocks a dependency on a component that it lacks (mandatory: %s)',
    async isMandatory => {
      const { submit, catalog } = await setUp(dependency, {
        targetRef: PAYMENTS,
        isMandatory,
      });

      expect((await submit(true)).effect).toEqual({
        kind: 'refuse',
        message: expect.stringContaining(
          'The component paymnets is not in the catalog.',
        ),
      });
      catalog.entities[PAYMENTS] = [];
      expect((await submit(true)).effect?.kind).toBe('start');
    },
  );

  it('ignores a dependency of another kind that it lacks', async () => {
    const { submit } = await setUp(dependency, {
      targetRef: 'resource:default/db',
    });
    expect((await submit(true)).effect?.kind).toBe('start');
  });

  it('starts a request once the catalog answers for its dependency', async () => {
    const { submit, catalog, afterMinutes } = await setUp(dependency, {
      targetRef: PAYMENTS,
    });
    Object.assign(catalog, { isDown: true, entities: { [PAYMENTS]: [] } });
    expect((await submit()).promotion?.phase).toBe('Pending');

    catalog.isDown = false;

    expect((await afterMinutes(1)).phase).toBe('Running');
  });

  it('updates a waiting request, and notifies, when its approvers leave and return', async () => {
    const setup = await setUp(approvalGate('release', { from: [TEAM] }));
    const { catalog, afterMinutes } = setup;
    catalog.entities = { [TEAM]: [RITA] };
    await setup.submit();
    await OutboxRecorder.drain(setup);

    catalog.entities = {};
    expect((await afterMinutes(4)).request?.state).toBe('unattainable');
    expect(JSON.stringify(await OutboxRecorder.drain(setup))).toContain(
      'cannot be met',
    );

    catalog.entities = { [TEAM]: [RITA] };
    expect((await afterMinutes(4)).request?.state).toBe('needsApproval');
    expect(JSON.stringify(await OutboxRecorder.drain(setup))).toContain(
      'needs approval',
    );
  });
});
