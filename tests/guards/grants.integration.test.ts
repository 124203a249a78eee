/* eslint jest/expect-expect: [warn, { assertFunctionNames: [expect*] }] */
import { until } from '@promotions/testkit/engine';
import { Company, PERMISSIONS, useCompany } from './lib/Company';
import { Yaml } from './lib/setUps';
import { component, overlayPath, sourceUrl } from './lib/teams';

const COMMIT = { uses: 'git-commit' };
const PUSH = { uses: 'git-push' };

/** Grants do not depend on the permission policy, so each set-up runs with one setting. */
const VARIANTS = [
  ['init', 'off'],
  ['recipe', 'on'],
] as const;

const write = (path: string) => ({
  uses: 'file-write',
  with: { path, content: 'changed: true\n' },
});

/** Hides the path until the promotion runs, so that no environment claims the stage. */
const atRunTime = (path: string) =>
  `\${{ freight.version == '' ? '' : '${path.replaceAll(
    '/',
    "' + '/' + '",
  )}' }}`;

/** Promotes `orders` to a dev stage that clones the repository and runs the steps. */
async function runInDev(company: Company, steps: Yaml[]) {
  const clone = { uses: 'git-clone', with: { url: company.github.cloneUrl } };
  await company.declare('orders', spec => {
    delete spec.promotion;
    spec.stages = [{ name: 'dev', promotion: { steps: [clone, ...steps] } }];
  });
  return company.promote('orders', 'dev', '1.1.0');
}

async function expectRefusal(company: Company, steps: Yaml[], path: string) {
  const before = await company.refs();
  const { phase, message } = await runInDev(company, steps);

  expect(phase).not.toBe('Succeeded');
  expect(message).toContain(`may not change ${path} in`);
  expect(message).toContain('to repositories of');
  expect(await company.refs()).toEqual(before);
}

async function warningsOf(company: Company) {
  const { id } = await company.pipeline('orders');
  const { warnings } =
    await company.backend.serviceClient.getDocumentWarnings(id);
  return warnings.map(({ message }) => message);
}

describe.each(VARIANTS)(
  'with the set-up of %s, and permissions %s',
  (setUp, permissions) => {
    const company = useCompany({
      permissions,
      setUp,
      components: () => [
        component('orders'),
        component('payments'),
        component('orders', { namespace: 'other' }),
      ],
    });
    beforeAll(() => company.publish('orders', '1.1.0'));

    it('a component of the same name in another namespace gets no grant', async () => {
      const { document } = await company.pipeline('orders', 'other');

      expect(document.errors[0].message).toContain('selected by none');
    });

    it('each team promotes to its own stages', async () => {
      await company.publish('payments', '1.1.0');
      for (const name of ['orders', 'payments']) {
        const promotion = await company.promote(name, 'dev', '1.1.0');

        expect(promotion.phase).toBe('Succeeded');
        expect(
          await company.github.repo.file(overlayPath(name, 'dev')),
        ).toContain('1.1.0');
      }
    });

    it.each([
      ["another team's production", overlayPath('payments', 'prod')],
      ['its own production Application', 'applications/orders-prod.yaml'],
      ['the base of its own production', 'orders/base/deployment.yaml'],
    ])('a dev stage cannot change %s', (_, path) =>
      expectRefusal(company, [write(atRunTime(path)), COMMIT, PUSH], path),
    );

    it('a dev stage cannot change its own production', async () => {
      const path = atRunTime(overlayPath('orders', 'prod'));
      const before = await company.refs();
      const { message } = await runInDev(company, [write(path), COMMIT, PUSH]);

      expect(message).toContain('belongs to the environment production');
      expect(await company.refs()).toEqual(before);
    });

    it('the generated stages get no warning', async () => {
      await company.declare('orders');

      expect(await warningsOf(company)).toEqual([]);
    });

    it('a new region is not granted', async () => {
      const before = await company.refs();
      const steps = [write('orders/eu/notes.yaml'), COMMIT, PUSH];

      await expect(runInDev(company, steps)).resolves.toMatchObject({
        message: expect.stringContaining('may not change orders/eu/notes.yaml'),
      });
      expect(await company.refs()).toEqual(before);
    });

    it("an owner cannot promote into another team's staging folder", async () => {
      const path = overlayPath('payments', 'staging');
      const set = { 'images[0].newTag': '${{ freight.version }}' };
      const update = { uses: 'yaml-update', with: { path, set } };

      await expect(runInDev(company, [update, COMMIT, PUSH])).rejects.toThrow(
        `may not change ${path} in`,
      );
    });
  },
);

describe.each(VARIANTS)(
  'with the set-up of %s, and permissions %s',
  (setUp, permissions) => {
    const company = useCompany({
      permissions,
      setUp,
      components: ({ github }) => [
        component('orders', { repository: `${sourceUrl('orders')}-fork` }),
        component('payments', {
          repository: github.cloneUrl.replace('.git', ''),
        }),
      ],
    });

    it('a component of the same name from another repository gets no grant', async () => {
      for (const name of ['orders', 'payments']) {
        const { document } = await company.pipeline(name);

        expect(document.errors[0].message).toContain('selected by none');
      }
    });
  },
);

describe.each(PERMISSIONS)(
  'a limit on paths, with permissions %s',
  permissions => {
    const company = useCompany({ permissions, setUp: 'recipe' });
    const foreign = overlayPath('payments', 'staging');
    const own = write('orders/dev/notes.yaml');
    const remove = { uses: 'delete', with: { path: foreign } };
    const copy = (from: string, to: string) => ({
      uses: 'copy',
      with: { from, to },
    });
    const pullRequest = (config: object) => ({
      repository: company.github.cloneUrl,
      ...config,
    });
    beforeAll(() => company.publish('orders', '1.1.0'));

    it.each([
      ['a deletion', [remove, COMMIT, PUSH]],
      [
        'a rename',
        [copy(foreign, 'orders/dev/moved.yaml'), remove, COMMIT, PUSH],
      ],
      [
        'a change that a later commit reverts',
        [
          copy(foreign, 'orders/dev/saved.yaml'),
          write(foreign),
          COMMIT,
          copy('orders/dev/saved.yaml', foreign),
          COMMIT,
          PUSH,
        ],
      ],
      [
        'a generated branch',
        [
          write(foreign),
          COMMIT,
          { ...PUSH, with: { generateTargetBranch: true } },
        ],
      ],
      [
        'a tag',
        [write(foreign), COMMIT, { uses: 'git-tag', with: { tag: 'v9' } }],
      ],
    ])('applies to %s', (_, steps) => expectRefusal(company, steps, foreign));

    it('applies to a pull request from a branch that a user pushed', async () => {
      const { repo } = company.github;
      await repo.git('branch', 'by-hand', 'main');
      await repo.commit(
        { [foreign]: 'changed: true\n' },
        { branch: 'by-hand' },
      );
      const branches = { sourceBranch: 'by-hand', targetBranch: 'main' };
      const open = { uses: 'git-open-pr', with: pullRequest(branches) };

      await expectRefusal(company, [open], foreign);
      expect(repo.pulls).toEqual([]);
    });

    it("applies to the merge of another team's pull request", async () => {
      const { repo } = company.github;
      await company.publish('payments', '1.1.0');
      await company.declare('payments', spec => {
        spec.stages = [
          { name: 'staging', promotion: { strategy: 'pull-request' } },
        ];
      });
      const proposal = company.promote('payments', 'staging', '1.1.0');
      const { number } = await until(() => repo.pulls.at(-1), 60_000);
      const merge = { uses: 'git-merge-pr', with: pullRequest({ number }) };

      await expectRefusal(company, [merge], foreign);
      await repo.merge(number, 'merge', 'Merge');
      expect(await proposal).toMatchObject({ phase: 'Succeeded' });
    });

    it('leaves no region outside production', async () => {
      await company.declare('orders', spec => {
        spec.stages.push({ name: 'prod-eu' });
      });
      const { id } = await company.pipeline('orders');
      const { stages } = await company.backend.serviceClient.getBoard(id);

      expect(stages.at(-1)).toMatchObject({
        name: 'prod-eu',
        environment: { name: 'production' },
      });
    });

    it('allows a pull request and a tag with its own files', async () => {
      const { repo } = company.github;
      const number = '${{ outputs.open.number }}';
      const promotion = await runInDev(company, [
        own,
        COMMIT,
        { ...PUSH, with: { generateTargetBranch: true } },
        { uses: 'git-tag', with: { tag: 'orders-1.1.0' } },
        {
          uses: 'git-open-pr',
          id: 'open',
          with: pullRequest({ targetBranch: 'main' }),
        },
        { uses: 'git-merge-pr', with: pullRequest({ number }) },
      ]);

      expect(promotion).toMatchObject({ phase: 'Succeeded' });
      expect(await repo.file(own.with.path)).toContain('changed');
      expect(await company.refs()).not.toContain('promotions/orders');
    });
  },
);
