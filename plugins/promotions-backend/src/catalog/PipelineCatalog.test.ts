import { stringifyEntityRef } from '@backstage/catalog-model';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describeSqlite } from '@promotions/testkit/databases';
import { brokenDocument, goodDocument } from '@promotions/testkit/fixtures';
import { queriesOf } from '../database/__testUtils__/queries';
import {
  closeAll,
  component,
  validDocument,
  setUp,
} from './__testUtils__/catalogFixture';

const broken = `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: podinfo }
spec:
  stages:
    - { name: dev, targets: [{ name: dev }], colour: blue }
    - { name: dev, targets: [{ name: dev }] }
`;

afterAll(closeAll);

describeSqlite('PipelineCatalog', databases => {
  it('reads documents referenced by url, by dir, and as a list', async () => {
    const { web, entities, pipelines, list } = await setUp(databases);
    web.files.set('/a/promotions.yaml', validDocument('a'));
    web.files.set('/b/deploy/pipe.yaml', validDocument('b'));
    web.files.set('/c/one.yaml', validDocument('c-one'));
    web.files.set(
      '/c/two.yaml',
      `${validDocument('c-two')}---${validDocument('c-three')}`,
    );
    const at = (path: string) => ({
      'backstage.io/managed-by-location': `url:${web.url(path)}`,
    });
    entities.push(
      component('a', {
        ...at('/a/catalog-info.yaml'),
        'promotions/pipeline-ref': 'dir:.',
      }),
      component('b', {
        ...at('/b/catalog-info.yaml'),
        'promotions/pipeline-ref': 'dir:./deploy/pipe.yaml',
      }),
      component('c', {
        'promotions/pipeline-ref': `url:${web.url(
          '/c/one.yaml',
        )}, url:${web.url('/c/two.yaml')}`,
      }),
      component('d', {}),
    );
    await pipelines.syncAll();
    expect(
      (await list()).map(p => [p.entityRef, p.name, p.state]).sort(),
    ).toEqual([
      ['component:default/a', 'a', 'Active'],
      ['component:default/b', 'b', 'Active'],
      ['component:default/c', 'c-one', 'Active'],
      ['component:default/c', 'c-three', 'Active'],
      ['component:default/c', 'c-two', 'Active'],
    ]);
  });

  it('keeps the last valid document and reports all errors with their positions', async () => {
    const { web, entities, pipelines, list, store } = await setUp(databases);
    web.files.set('/p.yaml', validDocument('podinfo'));
    entities.push(
      component('podinfo', {
        'promotions/pipeline-ref': `url:${web.url('/p.yaml')}`,
      }),
    );
    await pipelines.syncAll();
    web.files.set('/p.yaml', broken);
    await pipelines.syncAll();
    const [summary] = await list();
    expect(summary).toMatchObject({
      state: 'Broken',
      name: 'podinfo',
      document: { state: 'Broken' },
    });
    expect(
      summary.document.errors.map(({ path, line }) => ({ path, line })),
    ).toEqual([
      { path: 'spec.stages[0].colour', line: 7 },
      { path: 'spec.stages[1].name', line: 8 },
    ]);
    const inForce = await store.getPipelineDocument(summary.id);
    expect(inForce?.pipeline?.stages.map(s => s.name)).toEqual(['dev', 'prod']);

    web.files.set(
      '/p.yaml',
      validDocument('podinfo', ['dev', 'staging', 'prod']),
    );
    await pipelines.refresh(summary.id);
    expect((await list())[0]).toMatchObject({
      state: 'Active',
      document: { state: 'Good', errors: [] },
    });
  });

  it('quotes the lines of errors, but no credentials and no other files', async () => {
    const { web, entities, pipelines, list } = await setUp(databases);
    const ref = `url:${web.url('/p.yaml')}`;
    entities.push(component('podinfo', { 'promotions/pipeline-ref': ref }));
    const excerptsOf = async (text: string) => {
      web.files.set('/p.yaml', text);
      await pipelines.syncAll();
      const [{ document }] = await list();
      return document.errors.map(({ excerpt }) => excerpt?.trim());
    };

    expect(await excerptsOf(broken.replace('blue', 'https://a:b@c'))).toEqual([
      '- { name: dev, targets: [{ name: dev }], colour: https://***@c }',
      '- { name: dev, targets: [{ name: dev }] }',
    ]);
    expect(new Set(await excerptsOf('password: of-another-team'))).toEqual(
      new Set([undefined]),
    );
  });

  it('keeps the last valid document when the new one exceeds the budget', async () => {
    const { web, entities, pipelines, list, store } = await setUp(databases);
    web.files.set('/p.yaml', validDocument('podinfo'));
    const ref = `url:${web.url('/p.yaml')}`;
    entities.push(component('podinfo', { 'promotions/pipeline-ref': ref }));
    await pipelines.syncAll();
    const matches = `(${'ab?'.repeat(80)}){1000}`;
    const gates = [{ condition: { stage: 'dev', type: 'Healthy', matches } }];
    web.files.set(
      '/p.yaml',
      broken.replace('colour: blue', `gates: ${JSON.stringify(gates)}`),
    );
    await pipelines.syncAll();
    const [{ id, document }] = await list();
    expect(document.errors).toMatchObject([
      { line: 7, message: expect.stringMatching(/too expensive to check/) },
    ]);
    const inForce = await store.getPipelineDocument(id);
    expect(inForce?.pipeline?.stages.map(s => s.name)).toEqual(['dev', 'prod']);
  });

  it('reads from disk for an entity that is declared in a local file', async () => {
    const { entities, pipelines, list } = await setUp(databases);
    const folder = await mkdtemp(join(tmpdir(), 'promotions-files-'));
    const file = join(folder, 'promotions.yaml');
    await writeFile(file, validDocument('website'));
    entities.push(
      component('website', {
        'backstage.io/managed-by-location': `file:${folder}/entities.yaml`,
        'promotions/pipeline-ref': 'dir:.',
      }),
    );
    const read = async () => {
      await pipelines.syncAll();
      const [{ name, document }] = await list();
      expect(JSON.stringify(document)).not.toContain(folder);
      return [name, document.state, document.url];
    };
    expect(await read()).toEqual(['website', 'Good', undefined]);
    await writeFile(file, `${validDocument('shop')}# changed`);
    expect(await read()).toEqual(['shop', 'Good', undefined]);
    await rm(folder, { recursive: true });
    expect(await read()).toEqual(['shop', 'Broken', undefined]);
  });

  it('reports a missing document, a timeout and invalid references', async () => {
    const { web, entities, pipelines, list } = await setUp(databases);
    const declared = (path: string) => ({
      'backstage.io/managed-by-location': `url:${web.url(path)}`,
    });
    entities.push(
      component('missing', {
        'promotions/pipeline-ref': `url:${web.url('/none.yaml')}`,
      }),
      component('odd', { 'promotions/pipeline-ref': 'ftp:somewhere' }),
      component('homeless', {
        'backstage.io/managed-by-location': 'bucket:somewhere',
        'promotions/pipeline-ref': 'dir:.',
      }),
      component('spy', {
        ...declared('/catalog-info.yaml'),
        'backstage.io/source-location': 'file:/etc/',
        'promotions/pipeline-ref': 'dir:passwd.yaml',
      }),
      component('curious', {
        'backstage.io/managed-by-location': 'file:/somewhere/x.yaml',
        'promotions/pipeline-ref': 'dir:../elsewhere',
      }),
    );
    await pipelines.syncAll();
    const messages = Object.fromEntries(
      (await list()).map(p => [p.entityRef, p.document.errors[0].message]),
    );
    expect(messages).toEqual({
      'component:default/missing': expect.stringContaining(
        'Document not found at',
      ),
      'component:default/odd': expect.stringContaining(
        'must start with dir: or url:',
      ),
      'component:default/spy': expect.stringContaining(
        'not read from a URL or a file',
      ),
      'component:default/curious': expect.stringContaining(
        "points outside the entity's directory",
      ),
      'component:default/homeless': expect.stringContaining(
        'not read from a URL or a file',
      ),
    });
    web.hang();
    entities.splice(0, 4);
    entities[0].metadata.annotations = {
      'promotions/pipeline-ref': `url:${web.url('/slow.yaml')}`,
    };
    await pipelines.syncAll();
    expect((await list()).map(p => p.document.errors[0].message)).toEqual([
      expect.stringContaining('timed out after 2 s'),
    ]);
  });

  it('rejects an oversized document without reading all of it', async () => {
    const { web, entities, pipelines, list } = await setUp(databases);
    web.files.set('/big.yaml', `# ${'x'.repeat(10 * 1024 * 1024)}`);
    entities.push(
      component('big', {
        'promotions/pipeline-ref': `url:${web.url('/big.yaml')}`,
      }),
    );
    await pipelines.syncAll();
    expect((await list())[0].document.errors[0].message).toContain(
      'exceeds the limit of 100000 bytes',
    );
  });

  it('accepts UTF-8, and UTF-16 with a byte order mark', async () => {
    const { web, entities, pipelines, list } = await setUp(databases);
    const text = validDocument('p').replace('name: p', 'name: p, title: Café');
    const files = {
      utf8: Buffer.from(text),
      marked: Buffer.from(`\ufeff${text}`),
      utf16: Buffer.from(`\ufeff${text}`, 'utf16le'),
      unmarked16: Buffer.from(text, 'utf16le'),
      bigEndian: Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
      windows: Buffer.from(text, 'latin1'),
    };
    for (const [name, bytes] of Object.entries(files)) {
      web.files.set(`/${name}`, bytes);
      entities.push(
        component(name.toLowerCase(), {
          'promotions/pipeline-ref': `url:${web.url(`/${name}`)}`,
        }),
      );
    }
    await pipelines.syncAll();
    const read = Object.fromEntries(
      (await list()).map(({ entityRef, title, document }) => [
        entityRef.replace(/.*\//, ''),
        document.errors[0] ?? title,
      ]),
    );
    expect(read).toEqual({
      utf8: 'Café',
      marked: 'Café',
      utf16: 'Café',
      unmarked16: expect.objectContaining({
        message:
          'The file is not valid UTF-8. Save it as UTF-8, and type this character again.',
      }),
      bigendian: 'Café',
      windows: {
        path: '',
        line: 4,
        column: 32,
        excerpt: expect.stringContaining('title: Caf'),
        message:
          'The file is not valid UTF-8. Save it as UTF-8, and type this character again.',
      },
    });
  });

  it('rejects duplicate pipeline names in one entity', async () => {
    const { web, entities, pipelines, list } = await setUp(databases);
    web.files.set('/1.yaml', validDocument('same'));
    web.files.set('/2.yaml', validDocument('same'));
    entities.push(
      component('twins', {
        'promotions/pipeline-ref': `url:${web.url('/1.yaml')},url:${web.url(
          '/2.yaml',
        )}`,
      }),
    );
    await pipelines.syncAll();
    expect((await list()).map(p => p.state).sort()).toEqual([
      'Active',
      'Broken',
    ]);
  });

  it('archives the pipelines of a removed entity, but not while the catalog is down', async () => {
    const { web, entities, pipelines, list, fail, store } =
      await setUp(databases);
    web.files.set('/p.yaml', validDocument('podinfo'));
    const entity = component('podinfo', {
      'promotions/pipeline-ref': `url:${web.url('/p.yaml')}`,
    });
    entities.push(entity);
    await pipelines.syncAll();
    fail(true);
    await expect(pipelines.syncAll()).rejects.toThrow('down');
    expect(await list()).toHaveLength(1);
    fail(false);
    entities.length = 0;
    await pipelines.syncAll();
    expect(await list()).toEqual([]);
    const all = await store.listPipelines({
      entityRef: stringifyEntityRef(entity),
      limit: 10,
    });
    expect(all.items).toEqual([expect.objectContaining({ state: 'Archived' })]);
    entities.push(entity);
    await pipelines.syncAll();
    expect(await list()).toEqual([
      expect.objectContaining({ state: 'Active', id: all.items[0].id }),
    ]);
  });

  it('skips unchanged documents, but picks up entity changes', async () => {
    const { web, entities, pipelines, store, list } = await setUp(databases);
    web.files.set('/p.yaml', validDocument('podinfo'));
    const annotations = {
      'promotions/pipeline-ref': `url:${web.url('/p.yaml')}`,
    };
    entities.push(component('podinfo', annotations));
    await pipelines.syncAll();
    const [{ id, revision }] = await list();
    await pipelines.syncAll();
    expect(web.answers.map(a => a.status)).toEqual([200, 304]);
    expect((await list())[0].revision).toBe(revision);
    entities[0] = component('podinfo', annotations, {
      owner: 'group:default/other',
    });
    await pipelines.syncAll();
    expect((await store.readSnapshot(id))?.entity).toMatchObject({
      spec: { owner: 'group:default/other' },
    });
  });

  it('uses a few statements in total when nothing has changed', async () => {
    const { web, entities, pipelines, knex, list, store } =
      await setUp(databases);
    for (let n = 0; n < 20; n++) {
      web.files.set(`/${n}.yaml`, validDocument(`p${n}`));
      entities.push(
        component(`c${n}`, {
          'promotions/pipeline-ref': `url:${web.url(`/${n}.yaml`)}`,
        }),
      );
    }
    await pipelines.syncAll();
    const before = await list();
    web.answers.length = 0;
    const queries = await queriesOf(knex, () => pipelines.syncAll());
    expect(web.answers.map(({ status }) => status)).toEqual(
      entities.map(() => 304),
    );
    expect(queries.map(({ sql }) => sql.split(' ')[0])).toEqual([
      'select',
      'update',
      // Edited pipelines to compare after the page.
      'select',
      'select',
      // Entities that use a template.
      'select',
      // Renames, and pipelines to compare with the others.
      'select',
      'select',
    ]);
    for (const { id, document, ...rest } of before) {
      const { readAt, ...unchanged } = document;
      const now = await store.getPipeline(id);
      expect(now).toMatchObject({ ...rest, document: unchanged });
      expect(now?.document.readAt! > readAt!).toBe(true);
    }
  });

  it('compares any number of new pipelines with the same number of statements', async () => {
    const statements = async (count: number) => {
      const { store, knex, templates } = await setUp(databases);
      for (let n = 0; n < count; n++) {
        await store.savePipelineDocument(
          goodDocument({
            entityRef: `component:default/c${n}`,
            checkIdentity: true,
          }),
          new Date(),
        );
      }
      const queries = await queriesOf(knex, () =>
        templates.identities.resolve(),
      );
      expect(await knex('pipelines').whereNotNull('unchecked')).toEqual([]);
      return queries.length;
    };
    expect(await statements(30)).toBe(await statements(2));
  });

  it('rereads a document that another replica marked as broken', async () => {
    const { web, entities, pipelines, list, store } = await setUp(databases);
    web.files.set('/p.yaml', validDocument('podinfo'));
    entities.push(
      component('podinfo', {
        'promotions/pipeline-ref': `url:${web.url('/p.yaml')}`,
      }),
    );
    await pipelines.syncAll();
    const [{ entityRef, document }] = await list();
    await store.savePipelineDocument(
      brokenDocument({ entityRef, ref: document.ref }),
      new Date(),
    );
    expect((await list())[0].state).toBe('Broken');
    await pipelines.syncAll();
    expect((await list())[0].state).toBe('Active');
  });
});
