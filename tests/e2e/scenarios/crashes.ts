import { Demo, until } from '../Demo';
import { expectEqual } from '../expect';
import { commitsOf, holdingPushes, pushesOf } from '../git';
import { Scenario } from '../Scenario';

const STEPS = ['git-clone', 'yaml-update', 'git-commit', 'git-push'];

/** The fields of a promotion that these scenarios read. */
interface Run {
  id: string;
  phase: string;
  steps: Array<{ uses: string; state: string }>;
}

/**
 * Releases a version, which a policy promotes to dev, and returns as soon as
 * the promotion matches `predicate`.
 */
async function promoteUntil(
  demo: Demo,
  description: string,
  predicate: (run: Run) => boolean,
): Promise<Run> {
  const before = await demo.board('podinfo');
  await demo.release('podinfo');
  const { id } = before.pipeline;
  return until(
    description,
    async () => {
      const { body } = await demo.api(
        'rita',
        `/pipelines/${id}/promotions?stage=dev&limit=1`,
      );
      const [newest] = body.items;
      if (
        !newest ||
        before.freight.some((f: any) => newest.freight.includes(f.id))
      ) {
        return undefined;
      }
      const run = (await demo.api('rita', `/promotions/${newest.id}`)).body;
      return predicate(run) && run;
    },
    90_000,
  );
}

function stateOf(run: Run, uses: string): string | undefined {
  return run.steps.find(step => step.uses === uses)?.state;
}

/** Expects the promotion to succeed with exactly one commit and one push. */
async function expectOneEffect(demo: Demo, promotionId: string, when: string) {
  const ended = await until('the promotion has ended', async () => {
    const { body } = await demo.api('rita', `/promotions/${promotionId}`);
    return !['Pending', 'Running'].includes(body.phase) && body;
  });
  expectEqual(ended.phase, 'Succeeded', `phase after a crash ${when}`);
  const commits = await commitsOf(demo, 'podinfo-deploy', promotionId);
  expectEqual(commits.length, 1, `commits after a crash ${when}`);
  expectEqual(
    await pushesOf(demo, 'podinfo-deploy', commits),
    1,
    `effective pushes after a crash ${when}`,
  );
}

const atStep = (uses: string): Scenario => ({
  name: `kill -9 of the backend at ${uses}: the promotion resumes, with one commit and one push`,
  // The git module's crash tests cover the same steps.
  releaseOnly: true,
  run: async ({ demo }) => {
    const { id } = await promoteUntil(
      demo,
      `a promotion to dev is in its step ${uses}`,
      run => stateOf(run, uses) !== 'Pending',
    );
    await demo.restart('backend');
    await expectOneEffect(demo, id, `at ${uses}`);
  },
});

const withinPush: Scenario = {
  name: 'kill -9 of the backend while git-push waits for the server: one commit and one push',
  releaseOnly: true,
  run: async ({ demo }) => {
    const caught = await holdingPushes(demo, 'podinfo-deploy', async isHeld => {
      const { id } = await promoteUntil(
        demo,
        'a promotion to dev pushes',
        run => stateOf(run, 'git-push') === 'Running',
      );
      await until('the server holds its push', () => isHeld(id));
      await demo.kill('backend');
      return id;
    });
    await demo.restart('backend');
    await expectOneEffect(demo, caught, 'within git-push');
  },
};

export const crashes: Scenario[] = [...STEPS.map(atStep), withinPush];
