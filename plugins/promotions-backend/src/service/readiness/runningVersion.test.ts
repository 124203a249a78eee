import { at, freight, pipeline, stage } from '@promotions/testkit/fixtures';
import { Subject } from './nextVersion';
import { describeOtherValues } from './runningVersion';

const prod = stage('prod');
const [running, inFile] = [freight(1), freight(2)];
const push = {
  step: 0,
  isProposal: false,
  files: [],
  fields: [{ path: 'values.yaml', key: ['tag'] }],
};
const files = new Map([['values.yaml', { hash: 'a', text: 'tag: 1.0.2' }]]);

function describeWith({ promotions = [] as object[], marks = {} }) {
  const status = { verifiedIn: {}, currentlyIn: {} };
  const stored = {
    pipeline: pipeline({ stages: [prod] }),
    freight: [
      { ...running, status },
      { ...inFile, status: { ...status, rolledBackFrom: marks } },
    ],
    current: [
      { stage: 'prod', origin: 'app', freight: running.id, since: at(1) },
    ],
    promotions,
    runs: [],
    targets: [],
    conditions: [],
  };
  const subject = { stored } as unknown as Subject;
  return describeOtherValues(subject, prod, [push], files);
}

it('doubts a key that has another version than the stage runs', async () => {
  expect(await describeWith({})).toEqual([
    expect.stringContaining('prod runs 1.0.1, but values.yaml has another'),
  ]);
});

it('accepts the version of a promotion that failed after its commit', async () => {
  const failed = { stage: 'prod', phase: 'Failed', freight: [inFile.id] };
  const promotions = [{ ...failed, landing: { at: at(2) } }];

  expect(await describeWith({ promotions })).toEqual([]);
});

it('accepts a version that was rolled back in the cluster', async () => {
  expect(await describeWith({ marks: { prod: { at: at(2) } } })).toEqual([]);
});
