import { until } from '@promotions/testkit/engine';
import { parse } from 'yaml';
import { Company, PERMISSIONS, useCompany } from './lib/Company';
import { readHealth, refusalOf, takeLoggedErrors } from './lib/refusals';
import { Yaml } from './lib/setUps';
import { manifests, overlayPath } from './lib/teams';

/* Each test restarts the backend with one line of the manual missing or mistyped. */

const GATE = 'release/release';

const gitopsOf = ({ grants }: Yaml) => grants[0].repositories[1];
const withoutPaths = (promotions: Yaml) => delete gitopsOf(promotions).paths;
const releasePolicy = ({ policies }: Yaml) =>
  policies.find((it: Yaml) => it.name === 'release');
const misspelled = (promotions: Yaml) =>
  (releasePolicy(promotions).environments = ['prod']);

const rename = (from: string, to: string) => (promotions: Yaml) => {
  promotions[to] = promotions[from] ?? [];
  delete promotions[from];
};

/** Returns why the owner's promotion is refused, and checks that git is unchanged. */
async function refuse(
  company: Company,
  stage: string,
  freight: string,
  more = {},
) {
  const before = await company.refs();
  const message = await refusalOf(
    company.backend
      .as('olga')
      .createPromotion('orders', { stage, freight, ...more }),
  );
  expect(await company.refs()).toEqual(before);
  return message;
}

async function validate(
  company: Company,
  edit: (spec: Yaml) => void = () => {},
) {
  const document = JSON.parse(JSON.stringify(company.generated.orders));
  edit(document.spec);
  const { errors } = await company.backend.serviceClient.validateDocument({
    entityRef: 'component:default/orders',
    document: JSON.stringify(document),
  });
  return errors.map(({ message }) => message).join('\n');
}

/** Parses the YAML that a refusal prints. */
const lineIn = (message: string) => parse(/`(\{url: .*?\})`/.exec(message)![1]);

describe.each(PERMISSIONS)('with permissions %s', permissions => {
  describe('a grant without paths', () => {
    const company = useCompany({ permissions, setUp: 'recipe' });
    beforeAll(async () => {
      for (const version of ['1.1.0', '1.2.0']) {
        await company.publish('orders', version);
        await company.promote('orders', 'dev', version);
      }
      await company.publish('orders', '1.3.0');
      await company.restart(withoutPaths);
    });

    it('is counted and logged from the start, and fails validation', async () => {
      await company.backend.runTask('audit-access');
      const { code, body } = await readHealth(company);

      expect([code, body.readOnlyPipelines]).toEqual([200, 1]);
      expect(JSON.stringify(body)).not.toContain('orders');
      expect(takeLoggedErrors(company)).toContain("paths: ['{entity}/prod']");
      expect(await validate(company)).toContain('they may only read it');
    });

    it('refuses a rollback and an override before they start', async () => {
      const override = {
        stage: 'dev',
        freight: '1.3.0',
        override: ['access'],
        reason: 'Now',
      };

      expect(
        await refuse(company, 'dev', '1.1.0', { rollback: true }),
      ).toContain('may only read it');
      expect(
        await refusalOf(
          company.backend.serviceClient.createPromotion('orders', override),
        ),
      ).toContain('cannot be overridden');
    });

    it('prints the line that allows the promotion', async () => {
      const line = lineIn(await refuse(company, 'dev', '1.3.0'));
      await company.restart(promotions => {
        withoutPaths(promotions);
        promotions.grants[0].repositories.push(line);
      });

      expect(line.paths).toEqual(['{entity}/dev']);
      expect((await company.promote('orders', 'dev', '1.3.0')).phase).toBe(
        'Succeeded',
      );
    });

    it('does not lift the limit of another entry', async () => {
      const url = `${new URL(company.github.cloneUrl).origin}/*`;
      await company.restart(({ grants }) =>
        grants.push({ name: 'read', repositories: [{ url }] }),
      );
      await company.declare('orders', spec => {
        spec.stages = [
          { name: 'dev', promotion: { kustomize: { path: 'payments/dev' } } },
        ];
      });
      await company.publish('orders', '1.4.0');

      expect(await refuse(company, 'dev', '1.4.0')).toContain(
        'may not change payments/dev ',
      );
    });
  });

  describe('a rule that cannot apply', () => {
    const company = useCompany({ permissions, setUp: 'recipe' });
    beforeAll(async () => {
      for (const version of ['1.1.0', '1.2.0']) {
        await company.publish('orders', version);
        await company.promote('orders', 'dev', version);
      }
      await company.publish('orders', '1.3.0');
    });
    const freeze = {
      name: 'winter',
      reason: 'Holidays',
      windows: [{ from: '2099-01-01T00:00:00Z' }],
    };

    it.each<[string, (promotions: Yaml) => void, string, Yaml]>([
      [
        'a policy',
        misspelled,
        'The policy `release` in `promotions.policies` cannot apply. Unknown environment `prod`. Use one of: `pre-production`, `production`.',
        {},
      ],
      [
        'a freeze',
        it => (it.freezes = [{ ...freeze, environments: ['producton'] }]),
        'Did you mean `production`?',
        {},
      ],
      [
        'the key `policy`',
        rename('policies', 'policy'),
        'Change it to `promotions.policies`',
        {},
      ],
      [
        'the key `freeze`',
        rename('freezes', 'freeze'),
        'Change it to `promotions.freezes`',
        {},
      ],
      [
        'the key `enviroments`',
        rename('environments', 'enviroments'),
        'Change it to `promotions.environments`',
        {},
      ],
      [
        'the key `reservedEnvironments`',
        it => (it.reservedEnvironments = ['production']),
        'Change it to `permission.promotions.reservedEnvironments`',
        {},
      ],
      [
        'a reserved environment',
        () => {},
        'reservedEnvironments` cannot apply',
        { reservedEnvironments: ['prod'] },
      ],
    ])(
      'blocks promotions, and fails the health and validation: %s',
      async (_, edit, fix, roles) => {
        await company.restart(edit, { roles });
        const { code, body } = await readHealth(company);

        expect(await refuse(company, 'dev', '1.3.0')).toContain(fix);
        expect(await validate(company)).toContain(fix);
        expect(takeLoggedErrors(company)).toContain(fix);
        expect([code, body.status]).toEqual([503, 'misconfigured']);
        expect(JSON.stringify(body)).not.toMatch(/prod|release|winter/);
      },
    );

    it('blocks neither a rollback nor the stages that its other selectors omit', async () => {
      await company.restart(misspelled);
      expect((await company.promote('orders', 'dev', '1.1.0')).phase).toBe(
        'Succeeded',
      );

      await company.restart(promotions => {
        misspelled(promotions);
        releasePolicy(promotions).stages = ['prod*'];
      });
      expect((await company.promote('orders', 'dev', '1.3.0')).phase).toBe(
        'Succeeded',
      );
    });

    it('cannot be created through the API', async () => {
      await company.restart();
      const admin = company.backend.as('adam');
      const environments = ['lab'];
      const gates = [{ name: 'review', approval: { count: 1 } }];

      for (const call of [
        () => admin.createPolicy({ name: 'lab', environments, gates }),
        () => admin.createFreeze({ ...freeze, environments }),
      ]) {
        expect(await refusalOf(call())).toContain('Unknown environment `lab`');
      }
      const { id } = await admin.createEnvironment({ name: 'lab' });
      await company.restart(undefined, {
        roles: { reservedEnvironments: environments },
      });
      expect(
        await refusalOf(company.backend.as('adam').deleteEnvironment(id)),
      ).toContain('reservedEnvironments');
    });
  });

  describe('a new region', () => {
    const company = useCompany({
      permissions,
      setUp: 'recipe',
      configure: promotions => (gitopsOf(promotions).paths = ['orders']),
    });
    const declare = (stage: Yaml) =>
      company.declare('orders', spec => (spec.stages = [stage]));
    beforeAll(async () => {
      const files = manifests('orders', company.imageOf('orders'), '');
      const overlay = files[overlayPath('orders', 'dev')];
      await company.github.repo.commit({
        [overlayPath('orders', 'ap')]: overlay,
        [overlayPath('orders', 'lab')]: overlay,
      });
      await company.publish('orders', '1.1.0');
      await company.publish('orders', '1.2.0');
    });

    it.each([
      ['outside every environment', {}],
      [
        'in an environment that its editor chose',
        { environment: 'pre-production' },
      ],
      [
        'that names a folder of staging',
        { promotion: { vars: { from: 'orders/staging' } } },
      ],
      [
        'whose branch depends on the version',
        { promotion: { branch: '${{ freight.alias }}' } },
      ],
    ])('is refused %s', async (_, keys) => {
      await declare({ name: 'ap', ...keys });

      expect(await refuse(company, 'ap', '1.1.0')).toContain(
        'the rules of production would not apply',
      );
      expect(
        await validate(company, spec =>
          spec.stages.push({ name: 'ap', ...keys }),
        ),
      ).toContain('outside every environment');
    });

    it("needs production's approval once the administrator has added the printed line", async () => {
      await declare({ name: 'ap' });
      const line = lineIn(await refuse(company, 'ap', '1.1.0'));
      await company.restart(it =>
        it.environments[1].owns.repositories.push(line),
      );

      expect(await refuse(company, 'ap', '1.1.0')).toContain(
        'Waiting for 1 approval',
      );
    });

    it.each(['exact', 'a wildcard'])(
      "is refused production's file before its first promotion, if the URL in `owns` has a typo and the grant's is %s",
      async kind => {
        await company.restart(({ environments, grants }) => {
          for (const it of grants.flatMap(
            (grant: Yaml) => grant.repositories ?? [],
          )) {
            it.url = kind === 'exact' ? it.url : new URL('/*', it.url).href;
          }
          for (const { owns } of environments) {
            owns.repositories.forEach((it: Yaml) => (it.url += 'x'));
          }
        });
        await declare({
          name: 'qa',
          promotion: { kustomize: { path: 'orders/prod' } },
        });

        expect(await refuse(company, 'qa', '1.1.0')).toMatch(
          /rules of production would not apply.*x, which no grant names/,
        );
      },
    );

    it('is not refused because production owns all of another repository, which it has not used yet', async () => {
      await company.restart(({ environments }) => {
        const url = new URL(
          '/payments',
          environments[1].owns.repositories[0].url,
        ).href;
        environments[1].owns.repositories = [{ url }];
      });
      await declare({
        name: 'qa',
        promotion: { kustomize: { path: 'orders/ap' } },
      });

      const { decision } = await company.backend
        .as('olga')
        .createPromotion('orders', {
          stage: 'qa',
          freight: '1.1.0',
          dryRun: true,
        });
      expect(decision.verdict).toBe('Eligible');
    });

    it("is refused production's file, even if no environment owns it", async () => {
      await company.restart(({ environments }) => {
        environments[1].owns.repositories = [];
      });
      await company.declare('orders', spec => {
        spec.stages = [
          { name: 'test', promotion: { kustomize: { path: 'orders/prod' } } },
          { name: 'prod', environment: 'production' },
        ];
      });

      expect(await refuse(company, 'test', '1.1.0')).toContain(
        'the rules of production would not apply',
      );
    });

    it('is refused the file that production has written, after its stage was removed', async () => {
      await company.restart(promotions => {
        promotions.environments[1].owns.repositories = [];
        releasePolicy(promotions).gates = [
          { name: 'open', expression: 'true' },
        ];
      });
      await declare({ name: 'prod', environment: 'production' });
      await company.promote('orders', 'prod', '1.1.0');
      await declare({
        name: 'qa',
        promotion: { kustomize: { path: 'orders/prod' } },
      });

      expect(await refuse(company, 'qa', '1.2.0')).toContain(
        'the rules of production would not apply',
      );
    });

    it('stays open to a stage that has written it, but only that destination', async () => {
      await company.restart(promotions => (promotions.policies = []));
      await declare({
        name: 'lab',
        promotion: { strategy: 'pull-request', merge: true },
      });
      await company.promote('orders', 'lab', '1.1.0');
      await company.restart();
      expect((await company.promote('orders', 'lab', '1.2.0')).phase).toBe(
        'Succeeded',
      );

      await declare({
        name: 'lab',
        promotion: { kustomize: { path: 'orders/ap' } },
      });
      await company.publish('orders', '1.3.0');
      // A new version, the current one, and an earlier one.
      for (const version of ['1.3.0', '1.2.0', '1.1.0']) {
        expect(await refuse(company, 'lab', version)).toContain(
          'would write orders/ap',
        );
      }
    });
  });

  describe('a release in progress', () => {
    const company = useCompany({ permissions, setUp: 'recipe' });
    const read = (id: string) => company.backend.serviceClient.getPromotion(id);
    const production = () =>
      company.github.repo.file(overlayPath('orders', 'prod'));

    /** Approves a request, which starts unless the stage is frozen. */
    async function approve(freight: string) {
      await company.publish('orders', freight);
      const target = { stage: 'prod', freight };
      const { promotion } = await company.backend
        .as('olga')
        .createPromotion('orders', { ...target, request: true });
      await company.backend
        .as('rita')
        .approve('orders', { ...target, gate: GATE, decision: 'approve' });
      return promotion!.id;
    }

    it.each([
      ['a read-only grant', withoutPaths, '1.1.0', 'may only read it'],
      [
        'a grant for other files',
        (it: Yaml) => (gitopsOf(it).paths = ['orders/dev']),
        '1.1.5',
        'limited to orders/dev',
      ],
      ['a rule that cannot apply', misspelled, '1.2.0', 'Unknown environment'],
    ])('keeps its pull request during %s', async (_, edit, version, cause) => {
      await company.declare('orders', spec => {
        spec.stages = [
          {
            name: 'prod',
            promotion: { strategy: 'pull-request', merge: true },
          },
        ];
      });
      const { repo } = company.github;
      repo.mergeableState = 'blocked';
      const id = await approve(version);
      await until(
        async () =>
          (await read(id)).steps.some(
            it => it.uses === 'git-merge-pr' && it.message,
          ),
        20_000,
      );
      await company.restart(edit);
      repo.mergeableState = 'clean';
      await until(
        async () => JSON.stringify((await read(id)).steps).includes(cause),
        20_000,
      );
      expect(repo.pulls.at(-1)?.state).toBe('open');

      await company.restart();
      expect((await company.ended(id)).phase).toBe('Succeeded');
      expect(await production()).toContain(version);
    });

    it('keeps its approval, and starts once the grant has paths', async () => {
      await company.declare(
        'orders',
        spec => (spec.stages = [{ name: 'prod' }]),
      );
      const admin = () => company.backend.as('adam');
      const windows = [{ to: '2099-01-01T00:00:00Z' }];
      const freeze = await admin().createFreeze({
        name: 'wait',
        reason: 'Upgrade',
        windows,
      });
      const id = await approve('1.3.0');
      await company.restart(withoutPaths);
      await admin().deleteFreeze(freeze.id);
      await until(async () =>
        (await read(id)).message?.includes('may only read it'),
      );

      await company.restart();
      expect((await company.ended(id)).phase).toBe('Succeeded');
      expect(await production()).toContain('1.3.0');
    });

    it.each([
      ['an environment', misspelled, '1.4'],
      ['`policies`', rename('policies', 'polices'), '1.5'],
      ['`environments`', rename('environments', 'enviroments'), '1.6'],
    ])(
      'needs its approval for a rollback after a typo in %s',
      async (_, edit, minor) => {
        const [unapproved, current] = [`${minor}.0`, `${minor}.1`];
        await company.restart();
        await company.declare(
          'orders',
          spec => (spec.stages = [{ name: 'prod' }]),
        );
        await company.publish('orders', unapproved);
        const target = { stage: 'prod', freight: unapproved };
        const { promotion } =
          await company.backend.serviceClient.createPromotion('orders', {
            ...target,
            override: [GATE],
            reason: 'Urgent',
          });
        await company.ended(promotion!.id);
        await company.ended(await approve(current));
        await company.restart(edit);

        expect(
          await refuse(company, 'prod', unapproved, { rollback: true }),
        ).toContain('Waiting for 1 approval');

        await company.backend
          .as('rita')
          .approve('orders', { ...target, gate: GATE, decision: 'approve' });
        await company.promote('orders', 'prod', unapproved);
        expect(await production()).toContain(unapproved);
      },
    );
  });
});
