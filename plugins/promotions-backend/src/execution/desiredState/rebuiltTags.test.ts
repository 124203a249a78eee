import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { stage } from '@promotions/testkit/fixtures';
import type { WorkSession } from '../session/session';
import { PushGuard } from './PushGuard';

const digestOf = (letter: string) => `sha256:${letter.repeat(64)}`;

const version = (id: string, api: string) =>
  ({
    id,
    origin: 'app',
    artifacts: [
      { kind: 'image', name: 'api', repository: 'acme/api', tag: api },
      {
        kind: 'image',
        name: 'worker',
        repository: 'acme/worker',
        tag: '1.0',
        digest: digestOf(id),
      },
    ],
  }) as Freight;

/** Updates an object from one version to another, in which worker:1.0 is rebuilt. */
function update(after: object, later: string[] = [], promotion = {}) {
  const [old, promoted] = [version('a', '2.0'), version('b', '2.1')];
  const guard = new PushGuard(
    {} as never,
    { freightFor: async () => [old] } as never,
  );
  const steps = ['argocd-update', ...later].map(uses => ({ uses, with: {} }));
  const session = {
    plan: {
      stage: { ...stage('prod'), promotion: { vars: {}, steps } },
      replaces: [old.id],
    },
    promotion,
    freight: [promoted.id],
    facts: { freight: [promoted] },
    host: { runner: (uses: string) => ({ passive: uses === 'notify' }) },
    steps: [...steps],
  } as unknown as WorkSession;
  const before = { api: '2.0', worker: '1.0' };
  return guard.beforeUpdate(session, 0, {
    name: 'shop',
    before,
    after: { ...before, ...after },
  });
}

describe('a tag that was pushed again', () => {
  it.each<[string, Parameters<typeof update>]>([
    ['nothing changes', [{}]],
    ['only another image changes', [{ api: '2.1' }]],
    ['only a sync and a message follow', [{}, ['argocd-sync', 'notify']]],
  ])('fails the step if %s', async (_, args) => {
    await expect(update(...args)).rejects.toThrow('Write the digest of worker');
  });

  it.each<[string, Parameters<typeof update>]>([
    ['its digest is written', [{ annotation: digestOf('b') }]],
    ['a Job follows, which may restart it', [{}, ['kubernetes-job']]],
    [
      'a rollback restores another image',
      [{ api: '2.1' }, [], { rollback: { from: ['a'] } }],
    ],
  ])('is accepted if %s', async (_, args) => {
    await expect(update(...args)).resolves.toBeUndefined();
  });
});
