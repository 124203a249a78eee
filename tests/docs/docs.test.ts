import {
  pipelineJsonSchema,
  pipelineReadPermission,
  promotionsPermissions,
} from '@promotions/backstage-plugin-promotions-common';
import {
  checkExpression,
  Operation,
  operations,
  stepConditionScopeIn,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { z } from 'zod';
import { describeSqlite } from '@promotions/testkit/databases';
import { checkCommands, isCommands } from './lib/commands';
import { Conversation, exchangesOf } from './lib/http';
import { brokenLinks } from './lib/links';
import { Block, nameOf, readPage, readPages } from './lib/pages';
import { documentedRegistry } from './lib/registry';
import { createDocumentedApi } from './lib/server';
import { isRequest, requestExamples, runExample } from './lib/shell';
import { diagnose, writeFiles } from './lib/typescript';
import { checkYaml, loadDocumentedConfigSchema, YamlChecks } from './lib/yaml';

/** Every language that a block may have; each has its tests below. */
const LANGUAGES = ['cel', 'http', 'json', 'sh', 'ts', 'tsx', 'yaml'];

const pages = readPages();
const blocks = pages.flatMap(page => page.blocks);
const blocksIn = (language: string) =>
  blocks
    .filter(block => block.language === language)
    .map((block): [string, Block] => [nameOf(block), block]);

describe('the documentation', () => {
  it('has no block that no test knows', () => {
    const unknown = blocks.filter(
      ({ language }) => !LANGUAGES.includes(language),
    );

    expect(unknown.map(nameOf)).toEqual([]);
    expect(blocks.length).toBeGreaterThan(30);
  });

  it.each(pages.map(page => [page.name, page] as const))(
    '%s has no link that leads nowhere',
    (_name, page) => {
      expect(brokenLinks(page)).toEqual([]);
    },
  );

  describe('in YAML', () => {
    let checks: YamlChecks;
    beforeAll(async () => {
      checks = {
        registry: await documentedRegistry(),
        configSchema: await loadDocumentedConfigSchema(),
      };
    }, 120_000);

    it.each(blocksIn('yaml'))('%s', async (_name, block) => {
      await expect(checkYaml(block, checks)).resolves.toBeUndefined();
    });
  });

  it.each(blocksIn('json'))('in JSON: %s', (_name, { text }) => {
    expect(() => JSON.parse(text)).not.toThrow();
  });

  describe('in expressions', () => {
    it.each(blocksIn('cel'))('%s', (_name, { text }) => {
      for (const expression of text.split('\n').filter(Boolean)) {
        expect(() =>
          checkExpression(expression, stepConditionScopeIn({ target: true })),
        ).not.toThrow();
      }
    });
  });

  describe('in TypeScript', () => {
    const code = [...blocksOf('ts'), ...blocksOf('tsx')];
    const files = writeFiles(code);

    it('compiles', () => {
      expect(diagnose(files)).toEqual([]);
    }, 240_000);

    it('has a test that is run', () => {
      expect(files.filter(isTest)).not.toEqual([]);
      expect(code).toHaveLength(files.length);
    });

    // A file of tests registers them here when it is loaded.
    files.filter(isTest).forEach(file => require(file));
  });

  describe('in tables', () => {
    it('names every call of the API, with its permission', () => {
      const rows = tableAfter('docs/api.md', '## All calls');
      const told = rows.map(([call, , permission]) => `${call} ${permission}`);

      expect(told.sort()).toEqual(
        Object.values<Operation>(operations)
          .map(
            operation =>
              `${operation.method.toUpperCase()} ${operation.path} ${whoMay(
                operation,
              )}`,
          )
          .sort(),
      );
    });

    it('names every permission', () => {
      const told = tableAfter(
        'docs/operations/permissions.md',
        '## What people may do',
      );

      expect(told.map(([name]) => name).sort()).toEqual(
        promotionsPermissions.map(({ name }) => name).sort(),
      );
    });

    it('names every step, and all of its configuration', async () => {
      const { steps } = await documentedRegistry();
      for (const [uses, runner] of steps) {
        const { properties = {} } = z.toJSONSchema(runner.schema.config, {
          io: 'input',
          unrepresentable: 'any',
        });
        const rows = tableAfter('docs/steps.md', `## ${uses}\n`);

        expect([
          uses,
          rows.flatMap(([keys]) => keys.split(' or ')).sort(),
        ]).toEqual([uses, Object.keys(properties).sort()]);
      }
    });

    it('names every kind of gate, and all that can be said of it', () => {
      const kinds = gateSchemas();
      const told = tableAfter('docs/gates.md', '# Gates\n').map(
        ([gate]) => gate,
      );

      expect(told.map(gate => /\[(\w+)\]/.exec(gate)?.[1])).toEqual([
        ...kinds.keys(),
      ]);
      for (const [kind, { properties = {} }] of kinds) {
        const keys = Object.keys(properties);
        const rows = tableAfter('docs/gates.md', `\n## ${kind}\n`);

        expect([kind, keys.length && rows.map(([key]) => key)]).toEqual([
          kind,
          keys.length && keys,
        ]);
      }
    });
  });

  describeSqlite('talking to the API', databases => {
    const withHttp = pages
      .map(
        page =>
          [
            page.name,
            page.blocks.filter(({ language }) => language === 'http'),
          ] as const,
      )
      .filter(([, inPage]) => inPage.length > 0);

    it.each(withHttp)('%s is answered as it says', async (name, inPage) => {
      const conversation = new Conversation(
        await createDocumentedApi(await databases.create(), name),
      );
      for (const exchange of exchangesOf(inPage)) {
        const { told, real } = await conversation.exchange(exchange);
        expect(real).toMatchObject(told);
      }
    });

    it.each(requestExamples())('works in a shell: %s', async (_name, block) => {
      const stdout = await runExample(
        block,
        await databases.create(),
        'stand-in',
      );

      expect(JSON.parse(stdout)).toEqual(expect.any(Object));
    });
  });

  it('has no other commands than those of the installation, which has a test of its own', () => {
    const others = blocksIn('sh').filter(
      ([, block]) => !isRequest(block) && !isCommands(block),
    );
    expect(new Set(others.map(([, { page }]) => page))).toEqual(
      new Set(['docs/operations/install.md']),
    );
  });

  it.each(blocksIn('sh').filter(([, block]) => isCommands(block)))(
    'starts commands that there are: %s',
    (_name, block) => {
      expect(() => checkCommands(block)).not.toThrow();
    },
  );
});

/** The schemas of all kinds of gates, as editors have them. */
function gateSchemas(): Map<string, { properties?: object }> {
  const definitions = pipelineJsonSchema().$defs as Record<string, any>;
  const { name: _name, ...kinds } = definitions.gates.properties;
  return new Map(Object.entries(kinds));
}

/** As the table of all calls has it. */
function whoMay({ permission, access, tag }: Operation): string {
  const reading = tag === 'service' ? 'a token' : pipelineReadPermission.name;
  const others = {
    credentials: reading,
    signature: 'a signature',
    public: 'none',
  };
  return permission?.name ?? others[access];
}

/**
 * The cells of the first table of a section, without its head; no rows where
 * the section has none.
 */
function tableAfter(page: string, heading: string): string[][] {
  const [, section] = readPage(page).text.split(heading);
  const [table = ''] = /(?:^\|.*\n)+/m.exec(section.split(/\n## /)[0]) ?? [];
  return table
    .trimEnd()
    .split('\n')
    .slice(2)
    .map(row =>
      row
        .split('|')
        .slice(1, -1)
        .map(cell => cell.replace(/`/g, '').trim()),
    );
}

function blocksOf(language: string): Block[] {
  return blocksIn(language).map(([, block]) => block);
}

function isTest(file: string): boolean {
  return file.endsWith('.test.ts');
}
