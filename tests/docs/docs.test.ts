import {
  checkExpression,
  stepConditionScopeIn,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { describeSqlite } from '@promotions/testkit/databases';
import { checkCliCommands, isCliCommands } from './lib/cli';
import { checkCommands, isPackageCommands } from './lib/commands';
import { ExampleClient, exchangesOf } from './lib/http';
import { brokenLinks } from './lib/links';
import { Block, nameOf, readPages } from './lib/pages';
import { documentedRegistry } from './lib/registry';
import { createDocumentedApi } from './lib/server';
import { isRequest, requestExamples, runExample } from './lib/shell';
import { isTypeScript, writeFiles } from './lib/typescript';
import { checkYaml, loadDocumentedConfigSchema, YamlChecks } from './lib/yaml';

/** Allowed languages of code blocks. Each is tested below. */
const LANGUAGES = ['cel', 'http', 'json', 'sh', 'ts', 'tsx', 'yaml'];

/** Languages that only these pages may use, because other tests check them. */
const PAGE_LANGUAGES: Record<string, string | undefined> = {
  'docs/getting-started.md': 'diff', // tests/installation
  'docs/operations/install.md': 'diff', // tests/installation
  'docs/guides/take-over.md': 'diff', // tests/annotations
  'ARCHITECTURE.md': 'mermaid', // a diagram, not code
  'docs/concepts.md': 'mermaid',
};

/** Pages that configure other plugins. Other tests run their blocks with those. */
const TESTED_ELSEWHERE = [
  'docs/integrations/rbac.md', // tests/permissions
  'docs/operations/prebuilt-images.md', // tests/installation/dynamic
];

const pages = readPages();
const blocks = pages
  .filter(({ name }) => !TESTED_ELSEWHERE.includes(name))
  .flatMap(page => page.blocks);
const blocksIn = (language: string) =>
  blocks
    .filter(block => block.language === language)
    .map((block): [string, Block] => [nameOf(block), block]);

describe('the documentation', () => {
  it('has code blocks only in tested languages', () => {
    const unknown = blocks.filter(
      ({ page, language }) =>
        ![...LANGUAGES, PAGE_LANGUAGES[page]].includes(language),
    );

    expect(unknown.map(nameOf)).toEqual([]);
    expect(blocks.length).toBeGreaterThan(30);
  });

  it.each(pages.map(page => [page.name, page] as const))(
    '%s has no broken links',
    (_name, page) => {
      expect(brokenLinks(page)).toEqual([]);
    },
  );

  describe('YAML blocks', () => {
    let checks: YamlChecks;
    beforeAll(async () => {
      checks = {
        registry: await documentedRegistry(),
        configSchema: await loadDocumentedConfigSchema(),
      };
    });

    it.each(blocksIn('yaml'))('%s', async (_name, block) => {
      await expect(checkYaml(block, checks)).resolves.toBeUndefined();
    });
  });

  it.each(blocksIn('json'))('JSON block %s', (_name, { text }) => {
    expect(() => JSON.parse(text)).not.toThrow();
  });

  describe('CEL blocks', () => {
    it.each(blocksIn('cel'))('%s', (_name, { text }) => {
      for (const expression of text.split('\n').filter(Boolean)) {
        expect(() =>
          checkExpression(expression, stepConditionScopeIn({ target: true })),
        ).not.toThrow();
      }
    });
  });

  describe('TypeScript blocks', () => {
    // typescript.integration.test.ts type-checks them.
    const code = blocks.filter(isTypeScript);
    const files = writeFiles(code, 'run');

    it('include example tests', () => {
      expect(files.filter(isTest)).not.toEqual([]);
      expect(code).toHaveLength(files.length);
    });

    // Loading an example test file registers its tests in this suite.
    files.filter(isTest).forEach(file => require(file));
  });

  describeSqlite('API examples', databases => {
    const withHttp = pages
      .map(
        page =>
          [
            page.name,
            page.blocks.filter(({ language }) => language === 'http'),
          ] as const,
      )
      .filter(([, inPage]) => inPage.length > 0);

    it.each(withHttp)('%s matches the real responses', async (name, inPage) => {
      const client = new ExampleClient(
        await createDocumentedApi(await databases.create(), name),
      );
      for (const exchange of exchangesOf(inPage)) {
        const { expected, actual } = await client.exchange(exchange);
        expect(actual).toMatchObject(expected);
      }
    });

    it.each(requestExamples())(
      'shell request succeeds: %s',
      async (_name, block) => {
        const stdout = await runExample(
          block,
          await databases.create(),
          'stand-in',
        );

        expect(JSON.parse(stdout)).toEqual(expect.any(Object));
      },
    );
  });

  it('has other shell commands only on the pages that the installation test runs', () => {
    const others = blocksIn('sh').filter(
      ([, block]) =>
        !isRequest(block) &&
        !isPackageCommands(block) &&
        !isCliCommands(block) &&
        !isStandardTools(block),
    );
    expect(new Set(others.map(([, { page }]) => page))).toEqual(
      new Set([
        'docs/getting-started.md',
        'docs/operations/install.md',
        'docs/operations/install-options.md',
      ]),
    );
  });

  it.each(blocksIn('sh').filter(([, block]) => isCliCommands(block)))(
    'uses only existing commands and options: %s',
    (_name, { text }) => {
      expect(() => checkCliCommands(text)).not.toThrow();
    },
  );

  it.each(blocksIn('sh').filter(([, block]) => isPackageCommands(block)))(
    'uses only existing scripts and packages: %s',
    (_name, block) => {
      expect(() => checkCommands(block)).not.toThrow();
    },
  );
});

/** Whether a block only calls git or PostgreSQL's tools, which no change of the product can break. */
function isStandardTools({ text }: { text: string }): boolean {
  return text
    .trim()
    .split('\n')
    .every(line => /^\s*(git|pg_dump|pg_restore) /.test(line));
}

function isTest(file: string): boolean {
  return file.endsWith('.test.ts');
}
