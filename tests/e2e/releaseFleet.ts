import { templated } from '@promotions/demo';
import { Demo, until } from './Demo';
import { Versions } from './Versions';

const STAGES = ['dev', 'staging', 'prod'];

/**
 * Takes the first version of each templated component to production, and a
 * second one to a varying stage.
 */
export async function releaseFleet(demo: Demo): Promise<void> {
  await Promise.all(
    templated.map(async ({ name }, n) => {
      const versions = new Versions(demo, name);
      await until(
        `${name} runs in dev`,
        async () => (await versions.stage('dev')).current.length > 0,
      );
      await versions.promoteThrough(await versions.notYetIn('prod'), ...STAGES);
      await versions.promoteThrough(
        await versions.notYetIn('prod'),
        ...STAGES.slice(0, 1 + (n % 3)),
      );
    }),
  );
}
