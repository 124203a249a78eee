import { until } from '@promotions/testkit/engine';
import { parse, stringify } from 'yaml';
import { readPage } from '../../docs/lib/pages';
import { Company, HOST, PRIVATE_KEY } from './Company';

/* A team takes over with a key that its chart does not read, and ignores every warning. */

jest.setTimeout(300_000);

const company = new Company({
  tool: 'Helm',
  tags: 'semantic versions',
  regions: 1,
});

function readBlock(part: string) {
  const { blocks } = readPage('docs/guides/take-over.md');
  return parse(
    blocks
      .find(({ text }) => text.includes(part))!
      .text.replaceAll('git.example.com', HOST)
      .replace('${ARGOCD_TOKEN}', company.world.api.tokens.promotions),
  );
}

async function takeOver() {
  const { portal, world } = company;
  const id = (await portal.findId('orders'))!;
  const draft = parse((await portal.client.getGeneratedDocument(id)).document);
  const set = { [`image.${PRIVATE_KEY}`]: '${{ freight.version }}' };
  Object.assign(draft.spec.stages[2].promotion, {
    strategy: 'commit',
    update: { path: 'orders/prod/values.yaml', set },
  });
  const { annotations } = readBlock('kind: Application').metadata;
  await world.argoCd.patchApplication('orders-prod', {
    metadata: { annotations },
  });
  company.documents.orders = stringify(draft);
  await portal.annotate('orders', 'promotions/pipeline-ref', 'dir:.');
}

const expectUpstream = (tag: string) =>
  company.portal.expectCards(
    'orders',
    `dev ${tag} verified`,
    `staging ${tag} verified`,
    'prod 1.4.0 verified',
  );

beforeAll(async () => {
  await company.start('1.4.0');
  await company.restartBackend({
    ...readBlock('permission:'),
    promotions: {
      ...readBlock('policies:').promotions,
      ...readBlock('grants:').promotions,
    },
  });
  await expectUpstream('1.4.0');
  await company.pushImage('1.5.0');
  await company.deploy('dev', '1.5.0');
  await company.deploy('staging', '1.5.0');
  await expectUpstream('1.5.0');
  await takeOver();
});

afterAll(() => company.stop());

it('warns the requester and the approver, and then reports the drift', async () => {
  const warning = /likely to fail. prod runs 1.4.0, but orders\/prod\/values/;

  const requested = await company.run(
    'owner',
    'promote orders prod 1.5.0 --request',
  );
  const approved = await company.run('manager', 'approve orders prod 1.5.0');

  expect(requested.stderr).toMatch(warning);
  expect(approved.stderr).toMatch(warning);
  const { actions } = await until(async () => {
    const [first] = (await company.portal.board('orders')).stages[2].findings!;
    return first.kind === 'drifted' && first;
  });
  expect(actions[0].text).toContain('remove what overrides the version');
  const { freight } = await company.portal.board('orders');
  expect(freight.filter(it => it.status.rolledBackFrom)).toEqual([]);
});
