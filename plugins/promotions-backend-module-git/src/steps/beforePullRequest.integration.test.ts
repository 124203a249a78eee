import { StepDefinition } from '@promotions/backstage-plugin-promotions-common';
import { freight } from '@promotions/testkit/fixtures';
import { BareRemote } from '@promotions/testkit/git';
import {
  ContextOverrides,
  openOutbound,
  runStep,
  setValue,
  unwritten,
} from '../__testUtils__/Flow';

const credentials = { username: 'x-access-token', password: 'token' };

let remote: BareRemote;
/** Statuses with which the server answers its next requests. */
let faults: number[] = [];
let clones = 0;

beforeAll(async () => {
  remote = await BareRemote.start(
    {
      credentials,
      forge: async (_, response) => {
        const status = faults.shift();
        return Boolean(status && response.writeHead(status).end());
      },
    },
    { 'values.yaml': 'a: 1\n' },
  );
});
afterAll(() => remote.stop());

const step = (uses: string, config = {}, target?: string): StepDefinition => ({
  id: uses,
  uses,
  with: config,
  target,
  continueOnError: false,
  retry: {},
});

function newClone(...steps: StepDefinition[]): ContextOverrides {
  return {
    workDir: remote.workDir(`work${clones++}`),
    outbound: openOutbound(credentials),
    stage: { promotion: { vars: {}, steps, manual: false } },
  };
}

const clone = (parts: ContextOverrides) =>
  runStep('git-clone', { url: remote.url, branch: 'main' }, parts);

/** Runs the steps up to the push of a branch that a bypass then merges. */
async function propose(branch: string, value: string, into = 'main') {
  const parts = newClone(
    step('git-push', { targetBranch: branch }),
    step('git-open-pr', { sourceBranch: branch, targetBranch: into }),
    step('git-merge-pr', { bypass: true }),
  );
  await clone(parts);
  await setValue(parts.workDir, 'values.yaml', 'a', value);
  // As with a new signature, each attempt creates another commit.
  await runStep('git-commit', { message: `Attempt ${clones}` }, parts);
  return runStep('git-push', { targetBranch: branch }, parts);
}

describe('the git steps before a pull request', () => {
  it("propose the freight's commit, although the clone also names the target branch", async () => {
    const { url } = remote;
    const config = { url, branch: 'main', fromFreight: true };
    const commit = await remote.commit('Feature', { b: '' }, 'feature');
    const artifact = { kind: 'commit' as const, name: 'app', repository: url };
    const parts = {
      ...newClone(
        step('git-clone', config),
        step('git-push', { generateTargetBranch: true }),
        step('git-open-pr', { targetBranch: 'main' }),
      ),
      freight: [freight(1, { id: 'f1', artifacts: [{ ...artifact, commit }] })],
    };
    await runStep('git-clone', config, parts);
    const push = { generateTargetBranch: true };
    expect((await runStep('git-push', push, parts)).output).toMatchObject({
      commit,
      pushed: true,
    });
  });

  it('retry if GitHub rejects a new token', async () => {
    const parts = newClone();
    faults = [401];
    expect(await clone(parts)).toMatchObject({ status: 'Succeeded' });
    faults = [403];
    expect(await runStep('git-push', {}, parts)).toMatchObject({
      status: 'Succeeded',
    });
  });

  it('create no branch if there is nothing to propose', async () => {
    expect(await propose('empty', '1')).toMatchObject({
      status: 'Succeeded',
      left: [{ branch: 'main', unchanged: true }],
    });
    expect(await remote.served('branch', '--list', 'empty')).toBe('');
    await propose('copy', '1', 'prod');
    expect(await remote.subjects('copy')).toEqual(['Begin']);
  });

  it('refuse to bypass reviews for commits of others', async () => {
    await remote.commit('Mine', { 'extra.txt': 'x' }, 'taken');
    await expect(propose('taken', '2')).resolves.toEqual(
      unwritten('did not create'),
    );
  });

  it('accept the commit of an earlier attempt, but no imitation of it', async () => {
    const { output } = await propose('again', '2');
    expect((await propose('again', '2')).output?.commit).toBe(output?.commit);
    await expect(propose('again', '3')).resolves.toEqual(
      unwritten('did not create'),
    );
  });
});
