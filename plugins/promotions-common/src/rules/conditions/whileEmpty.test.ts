import { Condition, Pipeline } from '../../model';
import { conditionWhileEmpty } from './whileEmpty';

it.each([
  [undefined, 'Unknown'],
  [{ steps: [] }, 'False'],
])(
  'reports a failure without a version, if `external` is %j, as %s',
  (external, status) => {
    const stages: unknown = [{ name: 'prod', healthy: ['Healthy'], external }];
    const snapshot = { pipeline: { stages } as Pipeline, current: [] };
    const failing = { stage: 'prod', type: 'Healthy', status: 'False' };

    expect(conditionWhileEmpty(snapshot, failing as Condition).status).toBe(
      status,
    );
  },
);
