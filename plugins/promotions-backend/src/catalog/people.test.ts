import { mockServices } from '@backstage/backend-test-utils';
import { Entity } from '@backstage/catalog-model';
import { CatalogService } from '@backstage/plugin-catalog-node';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { ApprovalGate } from '@promotions/backstage-plugin-promotions-common';
import { CatalogPeople } from './people';

const SECOND = 1000;

const user = (name: string): Entity => ({
  apiVersion: 'backstage.io/v1alpha1',
  kind: 'User',
  metadata: { name, namespace: 'default' },
  spec: {},
});

/** A group with members and child groups. */
const group = (
  name: string,
  members: string[],
  children: string[] = [],
): Entity => ({
  apiVersion: 'backstage.io/v1alpha1',
  kind: 'Group',
  metadata: { name, namespace: 'default' },
  spec: { type: 'team', children: [] },
  relations: [
    ...members.map(member => ({
      type: 'hasMember',
      targetRef: `user:default/${member}`,
    })),
    ...children.map(child => ({
      type: 'parentOf',
      targetRef: `group:default/${child}`,
    })),
    { type: 'childOf', targetRef: 'group:default/everybody' },
  ],
});

const gateFor = (...from: string[]): ApprovalGate => ({
  kind: 'approval',
  name: 'release',
  count: 1,
  from,
  preventSelfApproval: true,
});

const ownedBy = (...refs: string[]) => ({
  relations: refs.map(targetRef => ({ type: 'ownedBy', targetRef })),
});

function setUp(entities: Entity[], timeoutMs = 50) {
  const clock = { now: new Date('2026-11-21T12:00:00.000Z') };
  const calls: string[][] = [];
  const state = { failing: false, hanging: false };
  const real = catalogServiceMock({ entities });
  const catalog = {
    getEntitiesByRefs: async (
      ...args: Parameters<CatalogService['getEntitiesByRefs']>
    ) => {
      calls.push([...args[0].entityRefs]);
      if (state.hanging) {
        return new Promise<never>(() => {});
      }
      if (state.failing) {
        throw new Error('the catalog is down');
      }
      return real.getEntitiesByRefs(...args);
    },
  } as CatalogService;
  const people = new CatalogPeople({
    catalog,
    auth: mockServices.auth(),
    logger: mockServices.logger.mock(),
    now: () => clock.now,
    maxAgeMs: 30 * SECOND,
    maxStaleMs: 600 * SECOND,
    timeoutMs,
  });
  return {
    people,
    calls,
    state,
    pass: (seconds: number) => {
      clock.now = new Date(clock.now.getTime() + seconds * SECOND);
    },
  };
}

describe('CatalogPeople', () => {
  it('resolves the members of named groups and their child groups', async () => {
    const { people, calls } = setUp([
      group('release', ['ada'], ['release-eu', 'release-us']),
      group('release-eu', ['rita'], ['release-berlin']),
      group('release-us', ['uma']),
      group('release-berlin', ['ben']),
      group('everybody', ['eve']),
    ]);
    expect(
      await people.directoryFor({}, [gateFor('group:default/release')]),
    ).toEqual({
      owners: [],
      members: {
        'group:default/release': [
          'user:default/ada',
          'group:default/release-eu',
          'group:default/release-us',
        ],
        'group:default/release-eu': [
          'user:default/rita',
          'group:default/release-berlin',
        ],
        'group:default/release-us': ['user:default/uma'],
        'group:default/release-berlin': ['user:default/ben'],
      },
      unknownUsers: [],
    });
    // One request per level, regardless of the number of groups.
    expect(calls.map(refs => refs.length)).toEqual([1, 2, 1]);
  });

  it("resolves the entity's owners and the members of owning groups", async () => {
    const { people } = setUp([group('payments', ['ada'])]);
    expect(
      await people.directoryFor(
        ownedBy('group:default/payments', 'user:default/rita'),
        [gateFor('owner')],
      ),
    ).toEqual({
      owners: ['group:default/payments', 'user:default/rita'],
      members: { 'group:default/payments': ['user:default/ada'] },
      unknownUsers: [],
    });
  });

  it('reports users that are not in the catalog', async () => {
    const { people } = setUp([user('ada')]);
    expect(
      await people.directoryFor({}, [
        gateFor('user:default/ada', 'user:default/gone'),
        gateFor('group:default/nobody'),
      ]),
    ).toMatchObject({ members: {}, unknownUsers: ['user:default/gone'] });
  });

  it('handles cycles of groups', async () => {
    const { people } = setUp([
      group('a', ['ada'], ['b']),
      group('b', ['ben'], ['c', 'a']),
      group('c', [], ['c']),
    ]);
    const { members } = await people.directoryFor({}, [
      gateFor('group:default/a'),
    ]);
    expect(Object.keys(members).sort()).toEqual([
      'group:default/a',
      'group:default/b',
      'group:default/c',
    ]);
  });

  it('does not query the catalog if the gates name no approvers', async () => {
    const { people, calls } = setUp([]);
    await people.directoryFor(ownedBy('group:default/payments'), [gateFor()]);
    expect(calls).toEqual([]);
  });

  it('caches results for the configured time', async () => {
    const {
      people,
      calls,
      pass: advanceSeconds,
    } = setUp([group('release', ['ada'])]);
    const gates = [gateFor('group:default/release', 'group:default/none')];
    await people.directoryFor({}, gates);
    advanceSeconds(30);
    await people.directoryFor({}, gates);
    expect(calls).toHaveLength(1);
    advanceSeconds(1);
    await people.directoryFor({}, gates);
    expect(calls).toHaveLength(2);
  });

  it('shares one request between concurrent callers', async () => {
    const { people, calls } = setUp([group('release', ['ada'])]);
    const gates = [gateFor('group:default/release')];
    await Promise.all(
      Array.from({ length: 10 }, () => people.directoryFor({}, gates)),
    );
    expect(calls).toHaveLength(1);
  });

  it('serves stale results for some minutes while the catalog is down, then reports it unavailable', async () => {
    const {
      people,
      calls,
      state,
      pass: advanceSeconds,
    } = setUp([group('release', ['ada'])]);
    const gates = [gateFor('group:default/release')];
    const before = await people.directoryFor({}, gates);
    state.failing = true;
    advanceSeconds(31);
    expect(await people.directoryFor({}, gates)).toEqual(before);
    expect(await people.directoryFor({}, gates)).toEqual(before);
    // A failing catalog is not queried for every decision.
    expect(calls).toHaveLength(2);
    advanceSeconds(600);
    expect(await people.directoryFor({}, gates)).toEqual({
      owners: [],
      members: {},
      unknownUsers: [],
      unavailable: 'The catalog is unavailable.',
    });
    state.failing = false;
    advanceSeconds(6);
    expect(await people.directoryFor({}, gates)).toEqual(before);
  });

  it('keeps its last answer about dependencies for as long as the catalog is down', async () => {
    const { people, state, pass } = setUp([
      { ...user('db'), kind: 'Component' },
    ]);
    const refs = ['component:default/db', 'component:default/typo'];
    await people.findUnknown(refs);

    state.failing = true;
    pass(3600);

    expect(await people.findUnknown(refs)).toEqual(['component:default/typo']);
  });

  it.each(['failing', 'hanging'] as const)(
    'reports the catalog unavailable and backs off if it is %s from the start',
    async how => {
      const {
        people,
        calls,
        state,
        pass: advanceSeconds,
      } = setUp([group('release', ['ada'])]);
      const ask = () =>
        people.directoryFor(ownedBy('group:default/release'), [
          gateFor('owner', 'user:default/ada'),
        ]);
      state[how] = true;
      const unknown = {
        owners: ['group:default/release'],
        members: {},
        unknownUsers: [],
        unavailable: 'The catalog is unavailable.',
      };
      expect(await ask()).toEqual(unknown);
      expect(await ask()).toEqual(unknown);
      expect(calls).toHaveLength(1);
      advanceSeconds(6);
      expect(await ask()).toEqual(unknown);
      expect(calls).toHaveLength(2);
    },
  );

  it('does not block callers while a retry hangs', async () => {
    const {
      people,
      state,
      pass: advanceSeconds,
    } = setUp([group('release', ['ada'])], 60_000);
    const gates = [gateFor('group:default/release')];
    state.failing = true;
    await people.directoryFor({}, gates);
    advanceSeconds(6);
    state.hanging = true;
    expect(await people.directoryFor({}, gates)).toMatchObject({
      unavailable: 'The catalog is unavailable.',
    });
  });

  it('rejects groups that are nested too deeply', async () => {
    const { people } = setUp(
      Array.from({ length: 30 }, (_, n) => group(`g${n}`, [], [`g${n + 1}`])),
    );
    expect(
      await people.directoryFor({}, [gateFor('group:default/g0')]),
    ).toMatchObject({
      members: {},
      unavailable: expect.stringContaining('are too large'),
    });
  });
});
