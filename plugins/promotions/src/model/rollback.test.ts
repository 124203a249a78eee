import { isRollback } from '@promotions/backstage-plugin-promotions-common/internal';

describe('rollback conditions', () => {
  it('match per-origin condition types', () => {
    expect(isRollback({ type: 'RolledBack' })).toBe(true);
    expect(isRollback({ type: 'RolledBack:app' })).toBe(true);
    expect(isRollback({ type: 'RolledBackups' })).toBe(false);
  });
});
