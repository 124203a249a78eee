import {
  aPromotion,
  aSnapshot,
  aStage,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import {
  allowMissingDigests,
  freightContext,
  renderTemplate,
  ENGINE_ACTOR,
  assessAvailability,
  baselineDestination,
  baselineIn,
  isOnlyBaseline,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Stage } from '@promotions/backstage-plugin-promotions-common';
import { freightOfUnknown } from '../pass/deployments/sightings';
import { moveFreight } from '../pass/state/stays';

const dev: Stage = { ...aStage('dev'), environment: 'test' };
const destination = baselineDestination(dev, () => undefined);
const listed = someFreight('baseline', {
  artifacts: [{ kind: 'image', name: 'shop', repository: 'shop', tag: 'v1' }],
  status: { baselineOf: { dev: { replacedAt: minutesAgo(30), destination } } },
});
const created = { ...listed, createdBy: ENGINE_ACTOR };

describe('a baseline', () => {
  it('does not follow its stage to another environment', () => {
    expect(baselineIn(dev, listed)).toBeDefined();
    expect(baselineIn({ ...dev, environment: 'prod' }, listed)).toBeUndefined();
  });

  it('does not stop senders from creating versions', () => {
    const snapshot = aSnapshot([dev], { freight: [created] });
    expect(
      freightOfUnknown(snapshot, dev, { revision: '2.0.0' }),
    ).toBeDefined();
  });

  it('is available to other stages only if the origin lists it', () => {
    expect(assessAvailability(dev, created, +NOW).available).toBe(true);
    expect(assessAvailability(aStage('qa'), created, +NOW).available).toBe(
      false,
    );
    expect(assessAvailability(aStage('qa'), listed, +NOW).available).toBe(true);
  });

  it.each([
    ['ends with a promotion over an older version', 90, undefined, false],
    ['outlasts a rollback', 90, { from: ['first'] }, true],
    ['outlasts a promotion over a newer version', 40, undefined, true],
  ])('%s', (_title, age, rollback, expected) => {
    const promotion = aPromotion('dev', listed.id, 'Succeeded', { rollback });
    const stay = { stage: 'dev', origin: 'app', since: minutesAgo(5) };
    const snapshot = aSnapshot([dev], {
      freight: [listed, someFreight('first', { createdAt: minutesAgo(age) })],
      current: [{ ...stay, freight: 'first' }],
      promotions: [promotion],
    });
    const { freight } = moveFreight(snapshot, {
      entered: [{ ...stay, freight: listed.id, promotionId: promotion.id }],
    });
    expect(isOnlyBaseline(freight[0])).toBe(expected);
  });

  it('drops a missing digest only if a tag remains', () => {
    const render = (template: string) =>
      allowMissingDigests({ facts: { freight: [created] } }, '', ({ facts }) =>
        renderTemplate(template, { freight: freightContext(facts.freight) }),
      );
    expect(render('shop:v1@${{ freight.images.shop.digest }}')).toBe('shop:v1');
    expect(render('${{ has(freight.images.shop.digest) }}')).toBe(false);
    expect(() => render('shop@${{ freight.images.shop.digest }}')).toThrow(
      'digest',
    );
  });
});
