import { aCondition } from '@promotions/testkit/snapshots';
import { conditionsNamed, variablesOf } from './uses';

const reads = (expression: string, stage: string, type: string) =>
  conditionsNamed(expression).mayRead(aCondition(stage, type, 'True'), 'prod');

describe('conditionsNamed', () => {
  it.each<[string, string, string, boolean]>([
    ["conditions.staging.Healthy.status == 'True'", 'staging', 'Healthy', true],
    ["conditions.staging.Healthy.status == 'True'", 'staging', 'Ready', false],
    ["conditions.staging.Healthy.status == 'True'", 'qa', 'Healthy', false],
    [
      "conditions['staging']['Healthy'].status == 'x'",
      'staging',
      'Healthy',
      true,
    ],
    ["conditions['staging']['Healthy'].status == 'x'", 'qa', 'Healthy', false],
    ["conditions.Healthy.status == 'True'", 'prod', 'Healthy', true],
    ["conditions.Healthy.status == 'True'", 'staging', 'Healthy', false],
    ['has(conditions.staging.Healthy)', 'staging', 'Healthy', true],
    ['has(conditions.staging)', 'staging', 'Healthy', true],
    ['has(conditions.staging)', 'qa', 'Healthy', false],
    // Dynamic access can read any condition.
    ['conditions.exists(s, s == stage.name)', 'qa', 'Healthy', true],
    ["conditions[stage.name].Healthy.status == 'x'", 'qa', 'Ready', true],
    ["conditions.staging[freight.alias].status == 'x'", 'staging', 'Any', true],
    ["conditions.staging[freight.alias].status == 'x'", 'qa', 'Any', false],
    ['freight.metadata.conditions.staging', 'staging', 'Healthy', false],
    ['freight.alias == "conditions"', 'staging', 'Healthy', false],
    ['conditions.', 'staging', 'Healthy', false],
  ])('%s: %s, %s: %s', (expression, stage, type, expected) => {
    expect(reads(expression, stage, type)).toBe(expected);
  });
});

describe('variablesOf', () => {
  it('returns the free variables, or none for an invalid expression', () => {
    expect([...variablesOf('stage.name == "a" && [1].all(x, x > 0)')]).toEqual([
      'stage',
    ]);
    expect(variablesOf('stage.').size).toBe(0);
  });
});
