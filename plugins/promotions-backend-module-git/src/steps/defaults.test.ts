import { StepContext } from '@promotions/backstage-plugin-promotions-node';
import { defaultSubject } from './defaults';

it('names the changed artifact in the subject of a commit', () => {
  const artifacts = [{ kind: 'generic', name: 'api', version: '1.0.0' }];
  const context = {
    pipeline: { entityRef: 'component:default/shop', name: 'shop' },
    stage: { name: 'prod' },
    promotion: { freight: ['f1'] },
    freight: [{ id: 'f1', artifacts, qualifier: 'web 7.1.0' }],
  } as unknown as StepContext<unknown>;

  expect(defaultSubject(context)).toBe(
    'Promote shop 1.0.0 (web 7.1.0) to prod',
  );
});
