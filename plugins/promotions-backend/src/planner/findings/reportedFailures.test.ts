import { at, prod, run } from '@promotions/testkit/snapshots';
import { stageFindings } from './stageFindings';

const RESET = 'flux reconcile helmrelease shop -n prod --reset';

const reported = (changes: object) => ({
  targets: [
    {
      name: 'eu',
      state: {
        target: 'eu',
        phase: 'Failed',
        freight: 'v2',
        running: 'v2',
        revision: `main@sha1:${'a'.repeat(40)}`,
        message: 'Deployment web is deployed, but not ready.',
        unhealthySince: at(60),
        receivedAt: at(60),
        ...changes,
      },
    },
  ],
});
const failedDeployment = (changes: object = {}) => ({
  ...reported({ running: 'v1', ...changes }),
  ...run({ state: 'Failed', deploy: 'Failed' }),
});
const findings = (facts: object) =>
  stageFindings(prod(facts), new Date(at(61)));

describe('a stage that only events describe', () => {
  it('alarms the owners if its verified version fails', () => {
    expect(findings(reported({}))[0]).toMatchObject({
      kind: 'unhealthy',
      needs: 'owners',
      summary: 'prod is unhealthy: Deployment web is deployed, but not ready.',
      actions: [{ kind: 'rollBack' }, { kind: 'investigate' }],
    });
  });

  it('does not lead with a rollback if another change came first', () => {
    const change = { at: at(59), from: [], to: [], sameVersion: true };
    const changes = [{ ...change, changedResources: true }];
    const facts = reported({ changes });
    expect(findings(facts)[0]).toMatchObject({
      lastChange:
        'Last change: change of resources, deployed at 2026-01-01 00:59 UTC.',
      actions: [{ kind: 'investigate' }, { kind: 'rollBack' }],
    });
  });

  it('reports a failed deployment once', () => {
    expect(findings(failedDeployment()).map(it => it.kind)).toEqual([
      'deployFailed',
    ]);
  });

  it('names the command that tries again, if a promotion would not', () => {
    const facts = failedDeployment({ diagnosis: { retryCommand: RESET } });
    expect(findings(facts)[0].actions).toMatchObject([
      { kind: 'rollBack' },
      { kind: 'retryInCluster', text: expect.stringContaining(RESET) },
    ]);
  });

  it('names it also if the report is about the restored version', () => {
    const facts = failedDeployment({
      phase: 'Succeeded',
      freight: 'v1',
      unhealthySince: undefined,
      diagnosis: { restored: true, retryCommand: RESET },
    });
    expect(findings(facts)[0].actions.at(-1)?.kind).toBe('retryInCluster');
  });

  it('advises a retry in the tool if a promotion would change nothing in git', () => {
    const facts = { ...failedDeployment(), endsInGit: true };
    expect(findings(facts)[0].actions.at(-1)?.kind).toBe('retryDeployment');
  });

  it('advises no promotion if promotions deploy nothing', () => {
    const facts = { ...failedDeployment(), isDeployedElsewhere: true };
    expect(findings(facts)[0].actions).toMatchObject([
      { kind: 'changeAtSource' },
    ]);
  });
});
