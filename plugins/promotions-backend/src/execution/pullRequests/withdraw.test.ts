import { createMockDirectory } from '@backstage/backend-test-utils';
import { ENGINE_ACTOR } from '@promotions/backstage-plugin-promotions-common/internal';
import { Withdrawal } from '@promotions/backstage-plugin-promotions-node';
import { Bench } from '../worker/__testUtils__/bench';
import { StepSpec } from '../worker/__testUtils__/work';

const bench = new Bench(createMockDirectory());
beforeEach(() => bench.clear());

const STEPS: StepSpec[] = [
  { uses: 'propose', with: { branch: 'change' } },
  { uses: 'running' },
  { uses: 'propose', id: 'later' },
];

/** A step that opens a request and closes it on withdrawal. */
function proposing(close: () => void = () => {}) {
  const withdrawals: Array<Withdrawal & { step: string; config: unknown }> = [];
  const propose = bench.runner('propose', undefined, {
    withdraw: async (context, withdrawal) => {
      await context.beforeEffect();
      const { alias: step, config } = context;
      withdrawals.push({ ...withdrawal, step, config });
      close();
      return [{ type: 'PullRequestOpen', status: 'False' }];
    },
  });
  return { told: withdrawals, propose };
}

describe('withdrawing open requests', () => {
  it('withdraws on abort and names the user', async () => {
    const { told: withdrawals, propose } = proposing();
    const host = bench.host(STEPS, { runners: [propose] });
    await host.advance();
    host.work.abortRequestedBy = 'user:default/ada';
    expect(await host.advance()).toEqual({ phase: 'Aborted' });
    expect(withdrawals).toEqual([
      {
        step: 'propose',
        config: { branch: 'change' },
        message: 'Aborted by ada.',
        url: `http://localhost:3000/promotions/runs/${host.work.ref.id}`,
      },
    ]);
    expect(host.reported).toEqual([
      { step: 'propose', type: 'PullRequestOpen', status: 'False' },
    ]);
  });

  it('gives the reason why the engine aborted the promotion', async () => {
    const { told: withdrawals, propose } = proposing();
    const host = bench.host(STEPS, { runners: [propose] });
    await host.advance();
    host.work.abortRequestedBy = ENGINE_ACTOR;
    host.work.promotion!.message = 'Rejected by rita.';
    await host.advance();
    expect(withdrawals).toMatchObject([{ message: 'Rejected by rita.' }]);
  });

  it('names the superseding freight', async () => {
    const { told: withdrawals, propose } = proposing();
    const by = {
      abortRequestedBy: 'promotion:p2',
      message: 'Superseded by brave-fox (2.0.0).',
    };
    const host = bench.host(STEPS, { runners: [propose] });
    await host.advance();
    host.work.abortRequestedBy = by.abortRequestedBy;
    Object.assign(host.work.promotion!, by);
    await host.advance();
    expect(host.finished).toEqual({ phase: 'Aborted', message: by.message });
    expect(withdrawals).toMatchObject([
      {
        message: by.message,
        url: 'http://localhost:3000/promotions/runs/p2',
        isSuperseded: true,
      },
    ]);
  });

  it('names the superseding freight even if another target failed', async () => {
    const { told: withdrawals, propose } = proposing();
    const closed = new Set<string>();
    const merged = bench.runner('git-wait-for-pr', ({ target }) =>
      closed.has(target!.name)
        ? { status: 'Failed' }
        : { status: 'Running', retryAfterMs: 60_000 },
    );
    const targets = ['eu', 'us'];
    const host = bench.host(
      targets.flatMap(target => [
        { uses: 'propose', id: `propose@${target}`, target },
        { uses: merged.uses, id: `merged@${target}`, target },
      ]),
      {
        runners: [propose, merged],
        stage: {
          targets: targets.map(name => ({ name, labels: {} })),
          requiredTargets: 2,
        },
      },
    );
    await host.advance();
    closed.add('eu');
    host.time += 60_000;
    await host.advance();
    const message = 'Superseded by brave-fox (2.0.0).';
    host.work.abortRequestedBy = 'promotion:p2';
    Object.assign(host.work.promotion!, {
      abortRequestedBy: 'promotion:p2',
      message,
    });
    expect(await host.advance()).toEqual({ phase: 'Failed' });
    expect(new Set(withdrawals.map(item => item.message))).toEqual(
      new Set([message]),
    );
  });

  it('waits until the aborting user is loaded', async () => {
    const { told: withdrawals, propose } = proposing();
    const host = bench.host(STEPS, { runners: [propose] });
    await host.advance();
    host.halt('abort');
    expect(await host.advance()).toMatchObject({ phase: 'Running' });
    host.work.abortRequestedBy = 'user:default/ada';
    expect(await host.advance()).toEqual({ phase: 'Aborted' });
    expect(withdrawals).toMatchObject([{ message: 'Aborted by ada.' }]);
  });

  it('withdraws on failure without the failure details', async () => {
    const { told: withdrawals, propose } = proposing();
    const host = bench.host([{ uses: 'propose' }, { uses: 'fail' }], {
      runners: [propose],
    });
    expect(await host.advance()).toEqual({ phase: 'Failed' });
    expect(withdrawals[0].message).toBe('The promotion no longer needs this.');
  });

  it('withdraws only for the failed target', async () => {
    const { told: withdrawals, propose } = proposing();
    const merge = bench.runner('git-merge-pr', ({ target }) => ({
      status: target?.name === 'eu' ? 'Succeeded' : 'Failed',
    }));
    const targets = ['eu', 'us'];
    const host = bench.host(
      targets.flatMap(target => [
        { uses: 'propose', id: `propose@${target}`, target },
        { uses: merge.uses, id: `merge@${target}`, target },
      ]),
      {
        runners: [propose, merge],
        stage: { targets: targets.map(name => ({ name, labels: {} })) },
      },
    );
    expect(await host.advance()).toEqual({ phase: 'Succeeded' });
    expect(withdrawals.map(({ step }) => step)).toEqual(['propose@us']);
  });

  it('withdraws nothing on success', async () => {
    const { told: withdrawals, propose } = proposing();
    const host = bench.host([{ uses: 'propose' }], { runners: [propose] });
    expect(await host.advance()).toEqual({ phase: 'Succeeded' });
    expect(withdrawals).toEqual([]);
  });

  it('retries, and finishes the promotion even if cleanup fails', async () => {
    const { told: withdrawals, propose } = proposing(() => {
      throw new Error('The forge is unavailable.');
    });
    const host = bench.host([{ uses: 'propose' }, { uses: 'fail' }], {
      runners: [propose],
    });
    expect(await host.advance()).toEqual({ phase: 'Failed' });
    expect(withdrawals).toHaveLength(3);
    expect(host.log.map(({ message }) => message)).toContain(
      'Cleanup postponed: The forge is unavailable.',
    );
  });
});
