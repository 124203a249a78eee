import { describeSqlite } from '@promotions/testkit/databases';
import { ADA, ALLOW, createTestApi } from '@promotions/testkit/api';

const ADDRESS = 'http://localhost:7007/api/permission/authorize';

function throwConnectionError(code: string): never {
  const cause = Object.assign(new Error(`read ${code}`), { code });
  throw new Error(`request to ${ADDRESS} failed, reason: read ${code}`, {
    cause,
  });
}

describeSqlite('a connection to another Backstage service', databases => {
  const setUp = async () => createTestApi(await databases.create());

  it('is retried if it was closed while idle', async () => {
    const { call, id, state } = await setUp();
    let attempts = 0;
    state.policy = () => {
      attempts += 1;
      return attempts === 1 ? throwConnectionError('ECONNRESET') : ALLOW;
    };
    const { status, body } = await call(
      'post',
      `/pipelines/${id}/freight`,
      ADA,
    ).send({ artifacts: [{ kind: 'generic', name: 'app', version: '1' }] });
    expect([status, body.alias]).toEqual([201, expect.any(String)]);
  });

  it.each(['ECONNRESET', 'ECONNREFUSED'])(
    'that keeps failing with %s returns 503 without the address',
    async code => {
      const { call, id, state } = await setUp();
      state.policy = () => throwConnectionError(code);
      const { status, text, body } = await call('get', `/pipelines/${id}`, ADA);
      expect([status, body.error.message]).toEqual([
        503,
        expect.stringMatching(
          /^A Backstage service is unavailable\. Try again shortly\./,
        ),
      ]);
      expect(text).not.toMatch(/localhost|ECONN/);
    },
  );
});
