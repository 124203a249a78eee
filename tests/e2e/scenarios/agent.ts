import { Agent } from '../Agent';
import { until } from '../Demo';
import { expectEqual, expectMatch } from '../expect';
import { Scenario } from '../Scenario';

const pipeline = 'checkout';

export const agent: Scenario = {
  name: 'an MCP client finds out why Checkout is not in production, and releases it',
  async run({ demo }) {
    const rita = await Agent.connect(demo.url, await demo.token('rita'));
    const prod = async () => {
      const { stages } = await rita.call('get-status', { pipeline });
      return stages.find((stage: any) => stage.name === 'prod');
    };
    try {
      // An earlier scenario may have fixed the check and released Checkout.
      if ((await until('the status of checkout', prod)).version) {
        await demo.setHealth(pipeline, 'staging-b', false);
        await demo.release(pipeline);
      }
      const { version, summary, action } = await until(
        'staging-b is the only cause',
        async () => {
          const { status, causes, ...next } = (await prod()).next;
          return (
            status === 'Blocked' &&
            causes.length === 1 &&
            causes[0].stage === 'staging-b' &&
            causes[0].kind === 'unhealthy' &&
            next
          );
        },
        120_000,
      );
      const cause = /staging-b is (unhealthy|not healthy yet).*503/;
      expectMatch(summary, cause);
      // Until the grace period has passed, the rollout may still fix the stage.
      expectMatch(
        action,
        /^Wait until the release in staging-b has finished|^Roll back staging-b|^Check what changed in staging-b|find the cause in the logs of staging-b/,
      );

      const request = { pipeline, stage: 'prod', freight: version };
      expectMatch(await rita.refusal('promote', request), cause);

      await demo.setHealth(pipeline, 'staging-b', true);
      await until('prod is ready', async () => {
        return (await prod()).next.status === 'Ready';
      });
      const { promotion } = await rita.call('promote', request);
      const release = await rita.call('wait-for-promotion', {
        promotion: promotion.id,
        timeoutSeconds: 45,
      });
      expectEqual(release.state, 'Succeeded', 'the state of the release');
      expectEqual((await prod()).version, version, 'the version in prod');
    } finally {
      await rita.client.close();
    }
  },
};
