import { until } from '@promotions/testkit/engine';
import { parse, stringify } from 'yaml';
import { readPage } from '../../docs/lib/pages';
import { Company, HOST, IMAGE, Layout, PRIVATE_KEY } from './Company';

const TAKE_OVER = 'docs/guides/take-over.md';
const EVERYWHERE = 'docs/guides/promote-everywhere.md';
const STAGES = ['dev', 'staging', 'prod'];

const TAGS = {
  'semantic versions': ['1.4.0', '1.5.0', '1.6.0'],
  'commit hashes': ['9d8e7fa', '3f2a1bc', 'c4b5a6d'],
};

/**
 * Follows "Take over one stage" and "Promote everywhere". Only the host's name differs
 * from the pages. Pods, the catalog and sign-in are simulated. Each test continues from
 * the previous one.
 */
// eslint-disable-next-line jest/no-export -- Each layout runs these tests.
export function followPages(layout: Layout) {
  const company = new Company(layout);
  const [first, second, third] = TAGS[layout.tags];
  const isHelm = layout.tool === 'Helm';
  let id: string;
  let document: string;

  const findBlock = (page: string, part: string) =>
    readPage(page)
      .blocks.find(({ text }) => text.includes(part))!
      .text.replaceAll('git.example.com', HOST)
      .replace('${ARGOCD_TOKEN}', company.world.api.tokens.promotions);
  const readBlock = (page: string, part: string) =>
    parse(findBlock(page, part));

  /** Restarts the backend with the configuration of the first page, and these keys. */
  const configure = (promotions: object = {}) =>
    company.restartBackend({
      ...readBlock(TAKE_OVER, 'permission:'),
      promotions: {
        ...readBlock(TAKE_OVER, 'policies:').promotions,
        ...readBlock(TAKE_OVER, 'grants:').promotions,
        ...promotions,
      },
    });

  function annotate(stage: string, folders = [stage]) {
    const { annotations } = parse(
      findBlock(TAKE_OVER, 'kind: Application').replaceAll('prod', stage),
    ).metadata;
    return Promise.all(
      folders.map(folder =>
        company.world.argoCd.patchApplication(`orders-${folder}`, {
          metadata: { annotations },
        }),
      ),
    );
  }

  /** Waits until the stages have verified these versions, and have no other status. */
  const expectVerified = (...versions: string[]) =>
    company.portal.expectCards(
      'orders',
      ...STAGES.map((stage, index) => `${stage} ${versions[index]} verified`),
    );

  /** Returns the lines of the open items. */
  async function listOpenItems(text: string) {
    const line = 'validate - --entity orders';
    const { code, stdout } = await company.run('owner', line, text);
    expect(stdout).toContain('Is prod of orders ready?');
    expect(code).toBe(0);
    return stdout.match(/(?<=^ {2}OPEN +)\S.*/gm) ?? [];
  }

  /** Requests production as an owner, and approves it as a release manager. */
  async function release(tag: string) {
    const { portal } = company;
    const request = { stage: 'prod', freight: tag };
    await until(async () => {
      const { suggestion } = (await portal.board('orders')).stages[2];
      return (
        suggestion?.requirements.some(it => it.kind === 'approval') &&
        suggestion.requirements.every(
          ({ kind, status }) => kind === 'approval' || status === 'Met',
        )
      );
    }, 150_000);
    await expect(
      portal.as('owner').createPromotion(id, request),
    ).rejects.toThrow(/approv/i);

    const requested = await company.run(
      'owner',
      `promote orders prod ${tag} --request`,
    );
    const approve = (user: string) =>
      company.run(user, `approve orders prod ${tag}`);
    expect(requested).toMatchObject({ code: 0 });
    expect(requested.stderr).not.toContain('Warning');
    expect((await approve('teammate')).stderr).toContain('not an approver');
    expect(await company.readGit(company.production[0])).not.toContain(tag);
    expect(await approve('manager')).toMatchObject({ code: 0 });

    await expectVerified(tag, tag, tag);
    for (const folder of company.production) {
      expect(await company.readGit(folder)).toContain(tag);
      expect(await company.readCluster(folder)).toContain(`${IMAGE}:${tag}`);
    }
  }

  beforeAll(() => company.start(first));
  afterAll(() => company.stop());

  it('offers a document that needs only the printed changes', async () => {
    await configure();
    await expectVerified(first, first, first);
    id = (await company.portal.findId('orders'))!;
    const offered = await company.portal.as('owner').getGeneratedDocument(id);
    const draft = parse(offered.document);
    const { promotion } = draft.spec.stages[2];
    const [added] = findBlock(TAKE_OVER, 'strategy: commit').match(
      /(?<=^\+).*/m,
    )!;
    Object.assign(promotion, parse(added).promotion);
    if (isHelm) {
      promotion.update = readBlock(TAKE_OVER, 'update:').promotion.update;
    }
    if (isHelm && layout.regions > 1) {
      const [, path] = /`path: (.+?)`/.exec(readPage(TAKE_OVER).text)!;
      promotion.update.path = path;
    }
    const [, selection] = /# (image: .*)/.exec(offered.document) ?? [];
    expect(selection !== undefined).toBe(layout.tags === 'commit hashes');
    const open = await listOpenItems(stringify(draft));
    expect(
      open.some(it => /^Next version: .* select: newest-build/.test(it)),
    ).toBe(selection !== undefined);
    Object.assign(draft.spec, selection && parse(selection));
    document = stringify(draft);
  });

  it('lists each mistake with its fix, before anything is committed', async () => {
    expect(await listOpenItems(document)).toEqual([
      expect.stringMatching(/^Annotations: .*"promotions.stage: prod"/),
    ]);
    await annotate('prod', company.production);

    const mistaken = isHelm
      ? document.replace('image.tag', 'image.version')
      : document.replace(/orders\/prod\S*/, 'orders/prod-ap');
    const open = await listOpenItems(mistaken);
    expect(open).toEqual([expect.stringMatching(/^File and key: /)]);
    expect(open[0]).toContain(isHelm ? 'image.version' : 'orders/prod-ap');
    expect(open[0]).not.toContain(PRIVATE_KEY);

    // The key of another image exists, and so does the file of another stage.
    const misplaced = isHelm
      ? document.replace('image.tag', `image.${PRIVATE_KEY}`)
      : document.replace(/orders\/prod\S*/, 'orders/staging');
    expect(await listOpenItems(misplaced)).toContainEqual(
      expect.stringMatching(
        isHelm
          ? /^File and key: prod runs .* has another version/
          : /^File and key: Application orders-prod\S* deploys orders\/prod/,
      ),
    );

    expect(await listOpenItems(document)).toEqual([]);
  });

  it('takes over prod, with its history', async () => {
    const { portal } = company;
    company.documents.orders = document;
    await portal.annotate('orders', 'promotions/pipeline-ref', 'dir:.');

    expect(await portal.pipeline()).toMatchObject({ id });
    await expectVerified(first, first, first);
    const { items } = await portal.as('admin').getStageReadiness(id, 'prod');
    expect(items.map(it => `${it.check} ${it.status}`)).toEqual([
      'grant ok',
      'credentials unchecked',
      'annotations ok',
      'file ok',
      'version ok',
      'environment ok',
    ]);
    expect(await company.readGit(company.production[0])).toContain(first);
  });

  it("warns before it overwrites a newer version from the team's old job", async () => {
    const [folder] = company.production;
    const dryRun = { stage: 'prod', freight: first, dryRun: true };
    await company.pushImage(second);
    await company.commit(folder, second);

    const overwrites = await until(async () => {
      const owner = company.portal.as('owner');
      // Refresh saves the two minutes until the next poll.
      await owner.refreshPipeline(id);
      return (await owner.createPromotion(id, dryRun)).decision.overwrites;
    });

    expect(overwrites).toContain(second);
    await company.commit(folder, first);
  });

  it('promotes to prod only after an approval', async () => {
    await company.deploy('dev', second);
    await company.deploy('staging', second);
    await company.portal.as('owner').refreshPipeline(id);

    await release(second);

    const { items } = await company.portal.as('admin').listChangeLog({});
    expect(items.length).toBeGreaterThan(0);
  });

  it('moves the component to the template, with its history', async () => {
    await configure(readBlock(EVERYWHERE, 'grants:').promotions);
    const { portal } = company;
    const { freight } = await portal.board('orders');
    const template = adaptTemplate(part => readBlock(EVERYWHERE, part), layout);
    await expect(
      portal.as('owner').publishTemplate({ document: template }),
    ).rejects.toMatchObject({ statusCode: 403 });
    await portal.as('admin').publishTemplate({ document: template });

    await annotate('dev');
    await annotate('staging');
    const line = 'validate - --entity orders';
    const { stdout } = await company.run('owner', line, template);
    expect(stdout.match(/^Is .*/gm)).toEqual([
      'Is dev of orders ready? No problems found.',
      'Is staging of orders ready? No problems found.',
    ]);
    delete company.component.metadata.annotations!['promotions/pipeline-ref'];
    delete company.documents.orders;
    await portal.annotate('orders', 'promotions/pipeline', 'service');

    expect(await portal.pipeline()).toMatchObject({
      id,
      document: { ref: 'template:service@1' },
    });
    await expectVerified(second, second, second);
    expect((await portal.board('orders')).freight.map(it => it.id)).toEqual(
      freight.map(it => it.id),
    );
  });

  it('promotes a new image through all stages', async () => {
    const { portal } = company;
    await company.pushImage(third);
    await until(async () => {
      await portal.as('owner').refreshPipeline(id);
      return (await portal.board('orders')).freight.length > 2;
    });

    await release(third);

    expect(await company.readCluster('dev')).toContain(third);
    expect(await company.readCluster('staging')).toContain(third);
    expect(portal.log).toEqual([]);
  });
}

/** Makes the replacements that the page lists below the template. */
function adaptTemplate(
  readBlock: (part: string) => any,
  { tool, tags, regions }: Layout,
): string {
  const template = readBlock('kind: PipelineTemplate');
  const { spec } = template;
  Object.assign(
    spec,
    tags === 'commit hashes' && readBlock('newest-build').spec,
    tool === 'Helm' && readBlock('update:').spec,
    regions > 1 && readBlock('forEachTarget').spec,
  );
  if (tool === 'Helm' && regions > 1) {
    const { promotion } = spec.stages[2];
    const path = `${promotion.kustomize.path}/values.yaml`;
    promotion.update = { ...spec.promotion.update, path };
    delete promotion.kustomize;
  }
  return stringify(template);
}
