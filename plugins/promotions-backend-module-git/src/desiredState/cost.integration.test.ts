import { BareRemote } from '@promotions/testkit/git';
import { GitCalls } from '../__testUtils__/GitCalls';
import {
  startOnBranch,
  values,
  valuesStage,
} from '../__testUtils__/SharedBranch';

const PIPELINES = ['shop', 'billing', 'search', 'mail'];
const STAGES = ['dev', 'staging', 'prod'];

/** The version in git after the promotions below. */
function tagOf(name: string, stage: string) {
  const promoted = name === 'shop' ? '3.0.0' : '1.1.0';
  return stage === 'dev' ? promoted : '1.0.0';
}

describe('the cost of the desired state', () => {
  let remote: BareRemote;
  let running: Awaited<ReturnType<typeof startOnBranch>>;
  let calls: GitCalls;
  let requests = 0;

  beforeAll(async () => {
    const forge = async () => {
      requests += 1;
      return false;
    };
    const paths = PIPELINES.flatMap(name =>
      STAGES.map(stage => `${name}/${stage}.yaml`),
    );
    remote = await BareRemote.start(
      { forge },
      Object.fromEntries(paths.map(path => [path, values('1.0.0')])),
    );
    const stages = STAGES.map(name =>
      valuesStage(remote.url, name, { targets: [{ name: 'eu' }] }),
    );
    running = await startOnBranch(remote, {
      pipelines: Object.fromEntries(PIPELINES.map(name => [name, stages])),
    });
    for (const name of PIPELINES) {
      await running.pipeline(name).stageWhen('prod', it => it.desired);
    }
    calls = new GitCalls(remote.dir);
  });

  afterAll(async () => {
    calls?.stop();
    await running?.backend.stop();
    await remote?.stop();
  });

  async function costOfPoll() {
    requests = 0;
    await running.poll();
    return { requests, processes: calls.take().length };
  }

  it('is one request per interval for all idle stages of a repository', async () => {
    const idle = { requests: 1, processes: 1 };
    expect(await costOfPoll()).toEqual(idle);
    await remote.commit('Unrelated', { 'other.yaml': values('2.0.0') });
    const { processes } = await costOfPoll();
    expect(processes).toBeLessThanOrEqual(10);
    expect(await costOfPoll()).toEqual(idle);
  });

  it('is a few processes for the poll after promotions in all pipelines', async () => {
    for (const name of PIPELINES) {
      const pipeline = running.pipeline(name);
      await pipeline.promote('dev', await pipeline.release('1.1.0'));
    }
    calls.take();
    expect((await costOfPoll()).processes).toBeLessThanOrEqual(9);
    expect(await costOfPoll()).toEqual({ requests: 1, processes: 1 });
  });

  it('is one local process per promotion', async () => {
    const shop = running.pipeline('shop');
    await shop.promote('dev', await shop.release('2.0.0'));
    calls.take();
    await shop.promote('dev', await shop.release('3.0.0'));
    expect(calls.take().join(' ')).toBe(
      'pull status commit diff cat-file push',
    );
  });

  it.each([
    ['no file of a stage', () => ({ 'README.md': 'Typo' })],
    [
      'every file, but no version',
      () =>
        Object.fromEntries(
          PIPELINES.flatMap(name =>
            STAGES.map(stage => [
              `${name}/${stage}.yaml`,
              `# ${name} ${stage}\n${values(tagOf(name, stage))}`,
            ]),
          ),
        ),
    ],
  ])(
    'is a few processes if all targets report a commit that changes %s',
    async (_, files) => {
      const commit = await remote.commit('Unrelated', files());
      calls.take();
      for (const name of PIPELINES) {
        const pipeline = running.pipeline(name);
        for (const stage of STAGES) {
          const [{ state }] = (await pipeline.report(stage, commit)).targets;
          expect(state?.drift).toBe(tagOf(name, stage) === '1.0.0');
        }
      }
      expect(calls.take().length).toBeLessThanOrEqual(10);
    },
  );

  it("finds a user's commits between those of promotions, despite copied trailers", async () => {
    const mail = running.pipeline('mail');
    const { id } = await mail.promote('dev', await mail.release('5.0.0'));
    const message = `dev\n\nPromotion: ${id}\nPromotion-Step: ${id}/commit`;
    const commits = [
      await remote.commit(message, { 'mail/dev.yaml': values('0.1.0') }),
      await remote.commit('Revert', { 'mail/dev.yaml': values('5.0.0') }),
    ];
    await mail.promote('dev', await mail.release('6.0.0'));
    await running.poll();
    expect(await mail.outsideChanges()).toMatchObject(
      commits.map(commit => ({ data: { commit } })),
    );
  });
});
