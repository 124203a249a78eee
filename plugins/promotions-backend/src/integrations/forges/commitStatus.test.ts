import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { createMockStepContext } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { commitStatusSource, concernsCommit } from './commitStatus';

const GOOD = 'https://forge.test/acme/good';
const BAD = 'https://forge.test/acme/bad';
const BUSY = 'https://forge.test/acme/busy';
const HIDDEN = 'https://forge.test/acme/hidden';
const commit = 'a'.repeat(40);

const source = commitStatusSource([
  {
    name: 'simulated',
    handles: url => url.startsWith('https://forge.test/'),
    statuses: async ({ repository }) => ({
      incomplete: repository.url === HIDDEN ? 'No access.' : undefined,
      statuses:
        repository.url === BUSY
          ? []
          : [
              {
                name: 'build',
                state: repository.url === BAD ? 'failed' : 'passed',
              },
            ],
    }),
  },
]);

async function probe(config: object, repositories?: string[]) {
  const { pipeline, entity, logger, signal, outbound } = createMockStepContext({
    config,
  });
  const artifacts = repositories?.map(repository => ({
    kind: 'commit',
    name: 'app',
    repository,
    commit,
  }));
  return source.probe({
    pipeline,
    entity,
    logger,
    signal,
    config: source.schema.parse(config),
    outbound: { ...outbound, repository: async url => ({ url }) },
    candidate: artifacts && ({ artifacts } as Freight),
  });
}

describe('commit-status', () => {
  it.each([
    [{}, [GOOD], 'Passed'],
    [{}, [GOOD, BAD], 'Failed'],
    [{ repository: `${GOOD}.git` }, [GOOD, BAD], 'Passed'],
    [{ repository: BAD }, [GOOD], 'NoCommit'],
    [{}, [], 'NoCommit'],
  ])('with %j and commits in %j returns %s', async (config, of, reason) => {
    expect(await probe(config, of)).toMatchObject({
      reason,
      status: reason === 'Passed' ? 'True' : 'False',
    });
  });

  it.each([
    [{}, 'Outside `gates`'],
    [{ ref: 'main' }, 'requires `repository`'],
    [{ repository: GOOD, ref: 'a/../../b' }, 'must be a commit'],
    [{ required: ['a'], ignore: ['b'] }, 'cannot be combined'],
    [
      { repository: 'https://other.test/a/b', ref: 'main' },
      'No installed module',
    ],
  ])('rejects %j', async (config, message) => {
    await expect(probe(config)).rejects.toThrow(message);
  });

  it('is pending only if all commits can still pass', async () => {
    expect(await probe({}, [GOOD, BUSY])).toHaveProperty('pending', true);
    expect(await probe({}, [BUSY, HIDDEN])).not.toHaveProperty('pending');
  });

  it('is invalidated only by statuses of its own commit', async () => {
    const { response } = await probe({}, ['https://forge.test/Acme/Good.git']);
    expect(concernsCommit(response, 'forge.test/acme/good', commit)).toBe(true);
    expect(
      concernsCommit(response, 'forge.test/acme/good', 'b'.repeat(40)),
    ).toBe(false);
    expect(concernsCommit(response, 'forge.test/acme/bad', commit)).toBe(false);
  });
});
