import { PullRequest } from '@promotions/backstage-plugin-promotions-node';
import { createMockStepContext } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { BareRemote } from '@promotions/testkit/git';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import {
  ContextOverrides,
  openOutbound,
  pushWithRestarts,
  runStep,
} from '../__testUtils__/Flow';
import { resolveAccess } from '../git/remote';
import { assertTargetUnchanged } from './renderedTarget';

const shop = { id: 'id1', name: 'shop', entityRef: 'component:default/shop' };
const cart = { id: 'id2', name: 'cart', entityRef: 'component:default/cart' };

describe('git-clear on a shared branch', () => {
  let remote: BareRemote;
  let count = 0;

  beforeAll(async () => {
    remote = await BareRemote.start();
  });

  afterAll(() => remote.stop());

  /**
   * Promotes files to a branch.
   *
   * @param steps - `git-clear` configurations and names of files to write
   */
  async function promote(
    branch: string,
    steps: Array<string | { only?: string; keep?: string[] }>,
    {
      pipeline = shop,
      stage = 'dev',
      depth = undefined as number | undefined,
      rollback = undefined as { from: string[] } | undefined,
      targetBranch = undefined as string | undefined,
    } = {},
  ) {
    const id = `p${count++}`;
    const workDir = join(remote.dir, id);
    const build = async (parts: ContextOverrides) => {
      const clone = { url: remote.url, branch, create: true, depth };
      await runStep('git-clone', clone, parts);
      for (const step of steps) {
        if (typeof step === 'string') {
          await mkdir(dirname(join(workDir, step)), { recursive: true });
          await writeFile(join(workDir, step), id);
        } else {
          await runStep('git-clear', step, parts);
        }
      }
      await runStep('git-commit', {}, parts);
    };
    const context = {
      workDir,
      pipeline,
      promotion: { id, rollback },
      stage: { name: stage },
    };
    await build(context);
    const pushed = await pushWithRestarts({ targetBranch }, context, build);
    if (pushed.status === 'Errored') {
      throw new Error(pushed.message);
    }
    return (await remote.served('ls-tree', '-r', '--name-only', branch)).split(
      '\n',
    );
  }

  it('deletes only its path, and what the stage rendered elsewhere before', async () => {
    await remote.commit('Add', { 'shop/manual': '', 'shop-2/a': '' });
    await promote('main', [{ only: './shop/' }, 'shop/a', 'shop/b']);
    await promote('main', [{ only: 'cart' }, 'cart/a'], { pipeline: cart });
    await promote('main', [{ only: 'prod' }, 'prod/a'], { stage: 'prod' });
    await promote('main', ['notes']);
    const others = ['README.md', 'cart/a', 'notes', 'prod/a', 'shop-2/a'];
    expect(await promote('main', [{ only: 'shop' }, 'shop/a'])).toEqual([
      ...others,
      'shop/a',
    ]);

    await remote.commit('Add a patch', { 'shop/patch': '' });
    expect(await promote('main', [{ only: 'v2' }, 'v2/a'])).toEqual([
      ...others,
      'shop/patch',
      'v2/a',
    ]);
  });

  describe('with hand-written files on the default branch', () => {
    const refusal = /Cannot delete "README.md" from the default branch "main"/;
    let shared: BareRemote;
    beforeEach(async () => {
      shared = remote;
      remote = await BareRemote.start();
    });
    afterEach(async () => {
      await remote.stop();
      remote = shared;
    });

    it.each([
      ['its clone', 'main', undefined],
      ['a clone of another branch', 'stage', 'main'],
    ])('fails before it pushes %s', async (_, branch, targetBranch) => {
      const before = await remote.served('for-each-ref');

      await expect(
        promote(branch, [{}, 'a'], { targetBranch }),
      ).rejects.toThrow(refusal);
      expect(await remote.served('for-each-ref')).toBe(before);
    });

    it('replaces its own files, if the others are kept', async () => {
      const clear = { keep: ['README.md'] };
      await promote('main', [clear, 'a']);

      expect(await promote('main', [clear, 'b'])).toEqual(['README.md', 'b']);
    });

    it('rolls back, and keeps them', async () => {
      await promote('main', ['a']);
      const rollback = { from: ['newer'] };

      expect(await promote('main', [{}, 'b'], { rollback })).toEqual([
        'README.md',
        'b',
      ]);
    });
  });

  it('keeps what an earlier step of the promotion rendered', async () => {
    const steps = [{ only: 'a' }, 'a/1', { only: 'b' }, 'b/1'];
    await promote('two', steps);
    expect(await promote('two', steps)).toEqual(['a/1', 'b/1']);
  });

  it('attributes a rendering of an earlier release by its subject', async () => {
    const trailer = 'Promotion-Rendered-By: component:default/shop/shop id1';
    const render = (subject: string, file: string) =>
      remote.commit(`${subject}\n\n${trailer}`, { [file]: '' }, 'released');
    await promote('released', [{}, 'a']);
    await render('Promote shop 1 (calm-otter) to dev (#1)', 'dev');
    await render('Promote shop 1 (calm-otter) to prod', 'prod');
    await render('Release', 'custom');
    expect(await promote('released', [{ only: 'new' }, 'new'])).toEqual([
      'new',
      'prod',
    ]);
  });

  it.each([
    ['rendered', [{}, 'cart/a']],
    ['edited', ['cart/a']],
  ])(
    'refuses to delete what another pipeline %s, long ago',
    async (branch, steps) => {
      await promote(branch, steps, { pipeline: cart });
      await remote.commit('Fix', { 'cart/a': 'fixed', OWNERS: '' }, branch);
      await promote(branch, [{ keep: ['cart'] }, 'a']);
      const refusal = `Cannot delete "cart/a" from branch "${branch}": the pipeline component:default/cart/cart wrote it.`;
      await expect(promote(branch, [{}])).rejects.toThrow(refusal);
      await expect(promote(branch, [{ only: 'cart' }])).rejects.toThrow(
        refusal,
      );
      await expect(promote(branch, [{}], { depth: 1 })).rejects.toThrow(
        refusal,
      );
    },
  );

  it('follows a rename, a new database and a handover', async () => {
    const render = (pipeline: typeof shop, file: string) =>
      promote('owned', [{}, file], { pipeline });
    await render(shop, 'a');
    await render({ ...shop, name: 'renamed' }, 'b');
    await render({ ...shop, name: 'renamed', id: 'id3' }, 'c');
    const message =
      'Hand over component:default/shop/renamed to component:default/cart/cart';
    await remote.commit(`${message}-2`, {}, 'owned');
    await expect(render(cart, 'd')).rejects.toThrow(`"${message}"`);
    await remote.commit(message, {}, 'owned');
    expect(await render(cart, 'd')).toEqual(['d']);
  });

  it.each(['..', '/etc', '.git'])('rejects the path %s', async only => {
    await expect(promote('main', [{ only }])).rejects.toThrow(`'${only}'`);
  });

  it('lets a pull request stay open while other paths change', async () => {
    const base = await remote.commit('Base', { 'own/a': '' }, 'target');
    const head = await remote.commit('Render', { 'own/a': '2' }, 'proposal');
    const context = createMockStepContext({
      config: {},
      state: {
        clear: { repository: remote.url, branch: 'target', base, only: 'own' },
      },
    });
    context.stage.promotion.steps = [
      { id: 'clear', uses: 'git-clear' } as never,
    ];
    const access = await resolveAccess(openOutbound(), remote.url);
    const request = { number: 1, head, targetBranch: 'target' } as PullRequest;
    await remote.commit('Another team', { 'other/a': '' }, 'target');
    await assertTargetUnchanged(access, request, context);
    await remote.commit('Add', { 'own/b': '' }, 'target');
    await expect(
      assertTargetUnchanged(access, request, context),
    ).rejects.toThrow('would mix two versions');
  });
});
