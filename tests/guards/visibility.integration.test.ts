import { until } from '@promotions/testkit/engine';
import { PERMISSIONS, useCompany } from './lib/Company';
import { overlayPath } from './lib/teams';

const PASSWORD = 'correct-horse';

describe.each(PERMISSIONS)(
  'with a grant for the whole repository, with permissions %s',
  permissions => {
    const company = useCompany({
      permissions,
      setUp: 'recipe',
      configure: ({ grants }) => (grants[0].repositories[1].paths = ['**']),
    });

    /** Everything that a user without any role can read about `orders`. */
    async function visibleText() {
      const visitor = company.backend.as('vera');
      const { id } = await company.pipeline('orders');
      return JSON.stringify([
        await visitor.getBoard(id),
        await visitor.listTimeline(id, {}),
        await visitor.listFreight(id, {}),
        await visitor.listPromotions(id, {}),
        await visitor.getMatrix({}),
      ]);
    }

    /** Makes a key of the file the version field of `dev`, and returns its owner's view. */
    async function declareField(path: string, text: string) {
      await company.github.repo.commit({ [path]: text });
      await company.declare('orders', spec => {
        const set = { 'database.password': '${{ freight.version }}' };
        delete spec.promotion.kustomize;
        spec.stages = [{ name: 'dev', promotion: { update: { path, set } } }];
      });
      return until(async () => {
        await company.backend.runTask('poll-desired-state');
        const { stages } = await company.backend.as('olga').getBoard('orders');
        return stages[0].desired?.find(it => JSON.stringify(it).includes(path));
      });
    }

    it("administrators are warned that a pipeline can write another one's files", async () => {
      const warningsFor = async (user: string, name: string) =>
        (await company.backend.as(user).getDocumentWarnings(name)).warnings;
      const { message } = await until(
        async () => (await warningsFor('adam', 'orders'))[0],
      );
      await company.backend.runTask('audit-grants');

      expect(message).toContain(
        `lets component:default/orders change ${overlayPath('payments', 'dev')}`,
      );
      expect(company.logger.warn).toHaveBeenCalledWith(message, undefined);
      expect(await warningsFor('adam', 'payments')).toEqual([]);
      expect(await warningsFor('olga', 'orders')).toEqual([]);
    });

    it('an error does not quote a file that cannot be parsed', async () => {
      await declareField(
        'payments/dev/broken.yaml',
        `password: |${PASSWORD}\n`,
      );

      expect(await visibleText()).toContain('Invalid YAML');
      expect(await visibleText()).not.toContain(PASSWORD);
    });

    it('only users who may promote see a value that is not a version', async () => {
      const path = 'payments/dev/values.yaml';
      const text = `database: { password: ${PASSWORD} }\n`;
      const { fields } = await declareField(path, text);

      expect(fields[0].value).toBe(PASSWORD);
      expect(await visibleText()).not.toContain(PASSWORD);

      // The grant still allows the write. Its owner then restores the password.
      await company.publish('orders', '1.1.0');
      expect(await company.promote('orders', 'dev', '1.1.0')).toMatchObject({
        phase: 'Succeeded',
      });
      await company.github.repo.commit({ [path]: text });
      await company.backend.runTask('poll-desired-state');

      expect(await visibleText()).toContain('changed dev to a hidden value');
      expect(await visibleText()).not.toContain(PASSWORD);
    });
  },
);
