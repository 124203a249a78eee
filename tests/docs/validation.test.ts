import { pipelineJsonSchema } from '@promotions/backstage-plugin-promotions-common';
import {
  editorSchema,
  findWarnings,
  runToEnd,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Registry } from '@promotions/backstage-plugin-promotions-backend/internal';
import Ajv from 'ajv/dist/2020';
import fs from 'node:fs';
import path from 'node:path';
import { parse, parseAllDocuments } from 'yaml';
import { readPages, ROOT } from './lib/pages';
import { documentedRegistry } from './lib/registry';
import { asDocument } from './lib/yaml';

const OURS = /^kind: Pipeline(Template)?$/m;

const documents = [
  ...readPages()
    .flatMap(({ blocks }) => blocks)
    .filter(({ language }) => language === 'yaml')
    .flatMap(({ page, line, text }) => {
      const isWhole = text.includes('promotions/v1alpha1') && OURS.test(text);
      const whole = isWhole ? text : asDocument(text);
      return whole ? { name: `${page}:${line}`, text: whole, isWhole } : [];
    }),
  ...['demo/components', 'bench/templates']
    .flatMap(folder =>
      fs
        .readdirSync(path.join(ROOT, folder), { recursive: true })
        .map(name => path.join(folder, String(name))),
    )
    .filter(name => name.endsWith('.yaml'))
    .map(name => ({
      name,
      isWhole: true,
      text: fs.readFileSync(path.join(ROOT, name), 'utf8'),
    }))
    .filter(({ text }) => OURS.test(text)),
];

describe('the documents of the manual and the demo', () => {
  let registry: Registry;
  let ajv: Ajv;
  beforeAll(async () => {
    registry = await documentedRegistry();
    ajv = new Ajv({
      strictTypes: false,
      code: { optimize: false },
    }).addSchema(editorSchema(registry), 'pipeline.json');
  });

  const validate = (document: { kind: string }) =>
    ajv.validate(
      document.kind === 'PipelineTemplate'
        ? 'pipeline.json#/$defs/template'
        : 'pipeline.json',
      document,
    );

  it('have a JSON Schema that only adds to the one served by earlier releases', () => {
    // Subscriptions used to accept any source.
    const served = JSON.stringify(pipelineJsonSchema(), (key, value) =>
      key === 'subscriptions' ? {} : value,
    );

    expect(editorSchema(registry)).toMatchObject(JSON.parse(served));
  });

  it('have no warnings', () => {
    expect(documents.length).toBeGreaterThan(50);
    expect(
      documents.flatMap(({ name, text, isWhole }) =>
        runToEnd(findWarnings(text, registry))
          // A fragment omits the steps around it.
          .filter(({ message }) => isWhole || !/ Add `git-/.test(message))
          .map(warning => `${name} ${warning.path}: ${warning.message}`),
      ),
    ).toEqual([]);
  });

  it('match the JSON Schema, except the one that shows errors', () => {
    const mismatches = documents.filter(({ text }) =>
      parseAllDocuments(text, { merge: true }).some(
        document => !validate(document.toJS()),
      ),
    );

    expect(mismatches.map(({ name }) => name)).toEqual([
      'demo/components/newsletter/source/promotions.yaml',
    ]);
  });

  const step = (text: string) => `steps: [${text}]`;
  const clone = (more: string) =>
    step(`{ uses: git-clone, with: { url: 'https://a.example/a', ${more} } }`);
  const source = (text: string) =>
    `origins: [{ name: a, subscriptions: [${text}] }]`;

  it.each([
    [true, clone('depth: 1')],
    [true, clone("depth: '${{ vars.depth }}'")],
    [
      true,
      step("{ uses: yaml-update, with: { path: a, set: '${{ vars.a }}' } }"),
    ],
    [true, step("{ uses: 'task:deploy', with: { anything: 1 } }")],
    [true, source('{ image: { repository: a/b } }')],
    [false, clone('depth: deep')],
    [false, clone('dpeth: 1')],
    [false, step('{ uses: git-clone }')],
    [false, step('{ uses: git-puhs }')],
    [false, source('{ imgae: { repository: a/b } }')],
    [false, source('{ image: { repo: a/b } }')],
    [false, 'gates: [{ check: { uses: htp } }]'],
    [false, 'gates: [{ check: { uses: http, with: { ulr: a } } }]'],
  ])('differ from mistakes in the JSON Schema: %s for %s', (isValid, part) => {
    expect(validate(parse(asDocument(part)!))).toBe(isValid);
  });
});
