import { until } from '@promotions/testkit/engine';
import { PERMISSIONS, useCompany } from './lib/Company';
import { refusalOf } from './lib/refusals';
import { COMPONENTS, overlayPath } from './lib/teams';

const REQUEST = { pipelines: COMPONENTS, environment: 'production' };

describe.each(PERMISSIONS)(
  'a train of two teams, with permissions %s',
  permissions => {
    const company = useCompany({ permissions, setUp: 'recipe' });
    const countReleased = async () => {
      const files = await Promise.all(
        COMPONENTS.map(name =>
          company.github.repo.file(overlayPath(name, 'prod')),
        ),
      );
      return files.filter(it => it?.includes('1.1.0')).length;
    };

    it('gives nobody a permission that they lack without it', async () => {
      const as = company.backend.as;
      for (const name of COMPONENTS) {
        await company.declare(name, spec => {
          spec.stages = [{ name: 'prod' }];
        });
        await company.publish(name, '1.1.0');
      }

      expect(await refusalOf(as('olga').createTrain(REQUEST))).toContain(
        'promotions.promotion.create',
      );

      const { id, members: listed } = await as('rita').createTrain(REQUEST);
      const members = listed.map(it => ({
        id: it.id,
        promotionId: it.promotionId!,
        plan: it.plan!,
      }));
      // The requester, an owner who is no approver, and a visitor.
      for (const user of ['rita', 'olga', 'vera']) {
        expect(await refusalOf(as(user).approveTrain(id, { members }))).toMatch(
          /approv/,
        );
      }
      const leaveOut = {
        members: [{ id: members[0].id, action: 'leaveOut' as const }],
      };
      expect(await refusalOf(as('olga').continueTrain(id, leaveOut))).toContain(
        'every member',
      );
      expect(await refusalOf(as('olga').withdrawTrain(id))).toContain(
        'every member',
      );
      expect(await refusalOf(as('vera').rollBackTrain(id, {}))).toContain(
        'promotions.promotion.create',
      );
      expect(await countReleased()).toBe(0);

      await as('ravi').approveTrain(id, { members });
      await until(async () => (await countReleased()) === COMPONENTS.length);
    });
  },
);
