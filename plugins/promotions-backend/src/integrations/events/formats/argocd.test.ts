import { ServiceUnavailableError } from '@backstage/errors';
import { application, aSender } from '../__testUtils__/bodies';
import { readArgoCd } from './argocd';

const read = (fields: Record<string, unknown>, revisionFrom?: string) =>
  readArgoCd(application(fields), aSender({ mappings: [{ revisionFrom }] }));
const justNow = { finishedAt: '2026-12-01T11:59:58Z' };

describe('a notification from a template without dryRun', () => {
  it('is ignored if it may be a dry run', () => {
    const message = 'successfully synced (no more tasks)';
    expect(read({ sync: 'OutOfSync', message })).toHaveProperty('ignored');
  });

  it('counts a real sync that leaves the Application OutOfSync', () => {
    const finishedAt = '2026-12-01T11:59:00Z';
    expect(read({ sync: 'OutOfSync', finishedAt })).toMatchObject({
      event: { phase: 'Succeeded' },
    });
  });

  it.each([{ sync: 'OutOfSync' }, { health: 'Degraded' }])(
    'is requested again if it has %j right after a sync',
    fields => {
      expect(() => read({ ...fields, ...justNow })).toThrow(
        ServiceUnavailableError,
      );
    },
  );
});

describe('an Argo CD notification', () => {
  it('does not blame the running image for a failed sync', () => {
    const results = [{ hookType: 'PreSync', images: ['r/shop:2'] }];
    expect(
      read(
        { phase: 'Failed', revision: 'b', images: ['r/shop:1'], results },
        'image:r/shop',
      ),
    ).toMatchObject({ candidates: { revisions: [], suspects: ['2', 'b'] } });
  });

  it('returns all sources as candidates', () => {
    expect(read({ revisions: ['1.0.0', 'b'] })).toMatchObject({
      candidates: { sources: [{ revision: '1.0.0' }, { revision: 'b' }] },
    });
  });
});
