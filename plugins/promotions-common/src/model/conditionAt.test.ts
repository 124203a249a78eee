import { aCondition, minutesAgo, NOW } from '@promotions/testkit/snapshots';
import { conditionAt, expiryOf } from './conditionAt';

const now = NOW.getTime();
const healthy = aCondition('staging', 'Healthy', 'True', {
  reason: 'Ok',
  message: 'All is well.',
  expiresAt: minutesAgo(-5),
});

describe('conditionAt', () => {
  it('returns the reported condition until it expires', () => {
    const expiry = expiryOf(healthy);
    expect(conditionAt(healthy, now)).toBe(healthy);
    expect(conditionAt(healthy, expiry - 1)).toBe(healthy);
    expect(conditionAt(healthy, expiry)).toEqual({
      ...healthy,
      status: 'Unknown',
      reason: 'Expired',
      message: expect.stringMatching(
        /^Report expired\. The last check passed at [\d-]+ \d\d:\d\d UTC\.$/,
      ),
      lastTransitionAt: minutesAgo(-5),
      healthyUntil: minutesAgo(-5),
    });
  });

  it('keeps the transition time if it was already Unknown', () => {
    const unknown = { ...healthy, status: 'Unknown' };
    expect(conditionAt(unknown, expiryOf(unknown))).toMatchObject({
      reason: 'Expired',
      lastTransitionAt: healthy.lastTransitionAt,
    });
  });

  it('never expires without expiresAt', () => {
    const forever = aCondition('staging', 'Healthy', 'True');
    expect(expiryOf(forever)).toBe(Infinity);
    expect(conditionAt(forever, now * 2)).toBe(forever);
  });
});
