import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { templatedComponents } from '@promotions/demo';
import { Demo } from './Demo';
import { Versions } from './Versions';

const STAGES = ['dev', 'staging', 'prod'];

/**
 * Creates two versions of each templated component. The first reaches
 * production, and the second a varying stage. Skips components that already
 * have versions.
 */
export async function releaseFleet(demo: Demo): Promise<void> {
  await Promise.all(
    templatedComponents().map(async ({ name }, n) => {
      if ((await demo.board(name)).freightTotal > 0) {
        return;
      }
      const versions = new Versions(demo, name);
      const reached = [STAGES, STAGES.slice(0, 1 + (n % 3))];
      for (const [patch, stages] of reached.entries()) {
        const version = `${1 + (n % 4)}.${n}.${patch}`;
        const freight = await versions.post<Freight>('freight', {
          artifacts: [{ kind: 'generic', name: 'app', version }],
        });
        await versions.promoteThrough(freight, ...stages);
      }
    }),
  );
}
