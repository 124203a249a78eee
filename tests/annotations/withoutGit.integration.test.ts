/* eslint jest/expect-expect: ['warn', { assertFunctionNames: ['expect', 'portal.expectCards'] }] */
import { displayVersion } from '@promotions/backstage-plugin-promotions-common/internal';
import { until } from '@promotions/testkit/engine';
import { SimulatedArgoCdApi } from '@promotions/testkit/kubernetes';
import { parse, stringify } from 'yaml';
import { Portal, startPortal } from './Portal';

const MISSING =
  "git is not installed on the backend host. Ask an administrator to add git 2.31 or later to the backend's image.";

const { PATH } = process.env;
let argoCd: SimulatedArgoCdApi;
let portal: Portal;

beforeEach(async () => {
  // This folder has no programs.
  process.env.PATH = __dirname;
  argoCd = await SimulatedArgoCdApi.start();
  const labels = { app: 'shop' };
  argoCd.put({ name: 'shop-dev', labels, images: ['acme/shop:1.1.0'] });
  argoCd.put({ name: 'shop-prod', labels, images: ['acme/shop:1.0.0'] });
  portal = await startPortal({
    argoCd,
    components: { shop: { 'argocd/app-selector': 'app=shop' } },
    instance: { token: argoCd.token },
    promotions: {
      grants: [
        {
          name: 'shop',
          repositories: [
            { url: `${argoCd.url}/gitops`, paths: ['**'], allowLoopback: true },
          ],
          clusters: [{ cluster: 'main', namespaces: ['argocd'] }],
        },
      ],
    },
  });
  await portal.expectCards('shop', 'dev 1.1.0 verified', 'prod 1.0.0 verified');
});
afterEach(async () => {
  await portal.stop();
  await argoCd.stop();
  process.env.PATH = PATH;
});

/** Gives prod a repository, and returns the pipeline's ID. */
async function declareRepository(strategy: string) {
  const id = (await portal.findId('shop'))!;
  const { document } = await portal.client.getGeneratedDocument(id);
  const draft = parse(document);
  draft.spec.stages[1].promotion = {
    strategy,
    repository: `${argoCd.url}/gitops`,
    kustomize: { path: 'shop/prod' },
  };
  await portal.declare('shop', stringify(draft));
  return id;
}

const findInProd = (kind: string) =>
  until(async () =>
    (await portal.board('shop')).stages[1].findings?.find(
      it => it.kind === kind,
    ),
  );

it('follows releases, also in a stage whose document names a repository', async () => {
  await declareRepository('external');
  argoCd.release('shop-prod', ['acme/shop:1.1.0']);

  await portal.expectCards('shop', 'dev 1.1.0 verified', 'prod 1.1.0 verified');
  expect(portal.log).toEqual([]);
});

it('says that a stage needs git, before a promotion and after it', async () => {
  const id = await declareRepository('commit');

  expect(await findInProd('sourceUnreadable')).toMatchObject({
    cause: { message: MISSING },
    actions: [{ text: expect.stringMatching(/^Fix the reported cause/) }],
  });

  const { freight } = await portal.board('shop');
  await portal.client.createPromotion(id, {
    stage: 'prod',
    freight: freight.find(it => displayVersion(it) === '1.1.0')!.id,
  });

  expect((await findInProd('promotionFailed')).cause.message).toBe(MISSING);
});
