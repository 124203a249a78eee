import { aCondition, aStage } from '@promotions/testkit/snapshots';
import {
  ConditionWatch,
  CurrentFreight,
  Stage,
  TargetState,
} from '../../model';
import { conditionVersion, refersToFreight } from './version';

const AT = '2026-01-10T11:00:00.000Z';
const LATER = '2026-01-10T12:00:00.000Z';

const WATCH: ConditionWatch = {
  type: 'Healthy',
  uses: 'http',
  config: {},
  every: 30_000,
  timeout: 10_000,
  ttl: 300_000,
};

function stageWith(targets: string[], origins = ['app']): Stage {
  const stage = aStage('prod');
  return {
    ...stage,
    targets: targets.map(name => ({ name, labels: {} })),
    freight: origins.map(origin => ({ ...stage.freight[0], origin })),
  };
}

const entry = (
  freight: string,
  more: Partial<CurrentFreight> = {},
): CurrentFreight => ({
  stage: 'prod',
  origin: 'app',
  freight,
  since: AT,
  ...more,
});

const deployed = (target: string, freight: string): TargetState => ({
  stage: 'prod',
  target,
  freight,
  revision: freight,
  phase: 'Succeeded',
  drift: false,
  at: AT,
  receivedAt: AT,
});

describe('the version of a condition, while v2 replaces v1', () => {
  const neither = [deployed('eu', 'v1'), deployed('us', 'v1')];
  const onlyUs = [deployed('eu', 'v1'), deployed('us', 'v2')];
  const versionCheck = { expression: 'response.body == freight.version' };

  it.each<[string, Partial<ConditionWatch>, TargetState[], string | undefined]>(
    [
      ['is what its target runs', { target: 'eu' }, onlyUs, 'v1'],
      ['is v2 once its target runs it', { target: 'us' }, onlyUs, 'v2'],
      [
        'is unknown if its target never reported',
        { target: 'us' },
        [deployed('eu', 'v2')],
        undefined,
      ],
      ['of the stage is v1 until a target runs v2', {}, neither, 'v1'],
      ['of the stage is v2 once any target runs it', {}, onlyUs, 'v2'],
      [
        'ignores removed targets',
        {},
        [...neither, deployed('old', 'v2')],
        'v1',
      ],
      [
        'ignores other stages',
        {},
        [...neither, { ...deployed('eu', 'v2'), stage: 'dev' }],
        'v1',
      ],
      [
        'is v2 if it refers to freight',
        { target: 'eu', config: versionCheck },
        neither,
        'v2',
      ],
    ],
  )('%s', (_name, watch, targets, expected) => {
    expect(
      conditionVersion(
        { current: [entry('v2')], targets, conditions: [] },
        stageWith(['eu', 'us']),
        { watch: { ...WATCH, ...watch }, byStep: false },
      ),
    ).toBe(expected);
  });

  it('is v2 if a step registered it', () => {
    const current = [entry('v2', { healthChecks: [WATCH] })];
    expect(
      conditionVersion(
        { current, targets: neither, conditions: [] },
        stageWith(['eu', 'us']),
        { watch: WATCH, byStep: true },
      ),
    ).toBe('v2');
  });

  it('stays v1 for a watch with `until`', () => {
    const watch = { ...WATCH, type: 'PullRequestOpen', until: 'False' };
    const open = { ...aCondition('prod', watch.type, 'True'), freight: 'v1' };
    const current = [entry('v2', { healthChecks: [watch] })];
    expect(
      conditionVersion(
        { current, targets: [], conditions: [open] },
        stageWith([]),
        { watch, byStep: true },
      ),
    ).toBe('v1');
  });
});

describe('the version of a condition in a stage with several origins', () => {
  const state = {
    current: [
      entry('app-1', { healthChecks: [WATCH] }),
      entry('config-1', { origin: 'config', since: LATER }),
    ],
    targets: [],
    conditions: [],
  };

  it.each([
    ['is the last to enter', ['app', 'config'], false, 'config-1'],
    ['is of an origin that the stage still takes', ['app'], false, 'app-1'],
    ['is the one whose step registered it', ['app', 'config'], true, 'app-1'],
  ])('%s', (_name, origins, byStep, expected) => {
    expect(
      conditionVersion(state, stageWith([], origins), { watch: WATCH, byStep }),
    ).toBe(expected);
  });
});

describe('refersToFreight', () => {
  it.each<[ConditionWatch['config'], boolean]>([
    [{ url: 'https://h/${{ freight.version }}' }, true],
    [{ headers: { v: '${{ freight.alias }}' } }, true],
    [{ expression: 'response.body.v == freight.version' }, true],
    [{ expression: '${{ stage.labels.n }} > 1 && freight.id != ""' }, true],
    [{ url: 'https://freight.example.com/${{ stage.name }}' }, false],
    [{ url: 'https://h/$${{ freight.version }}' }, false],
    [{ expression: 'response.body.freight == "freight"' }, false],
    [{ field: 'freight.version' }, false],
  ])('%j: %s', (config, expected) => {
    expect(refersToFreight(config)).toBe(expected);
  });
});
