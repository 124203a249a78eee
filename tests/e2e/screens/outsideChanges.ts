import { withClone } from '../git';
import {
  callOrThrow,
  REPOSITORY,
  stageAfter,
  TestPipeline,
} from '../TestPipeline';
import { Demo } from '../Demo';
import { scene } from './scenes';
import { DIALOG, Screen, tabOf } from './Screen';

const TAB = tabOf('layaway');

const fileOf = (stage: string) => `layaway-${stage}-values.yaml`;

function setByHand(demo: Demo, version: string, ...stages: string[]) {
  return withClone(demo, REPOSITORY, async clone => {
    for (const stage of stages) {
      await clone.write(fileOf(stage), `version: ${version}\n`);
    }
    await clone.git('add', '.');
    await clone.git('commit', '-qm', `Set layaway to ${version}`);
    await clone.git('push', '-q');
  });
}

/** Staging was set back from 1.2.0 to 1.1.1. Prod has never been promoted. */
const reverted = scene(async demo => {
  // Backstage links the commits only under this host.
  const host = demo.gitUrl.replace('localhost', '127.0.0.1');
  const promotion = (stage: string) => ({
    strategy: 'commit',
    repository: `${host}/git/${REPOSITORY}.git`,
    update: { path: fileOf(stage), set: { version: '${{ freight.version }}' } },
  });
  await setByHand(demo, '1.0.4', 'staging', 'prod');
  const pipeline = await TestPipeline.create(demo, 'layaway', [
    stageAfter([], 'staging', { promotion: promotion('staging') }),
    stageAfter(['staging'], 'prod', { promotion: promotion('prod') }),
  ]);
  for (const version of ['1.1.1', '1.2.0']) {
    await pipeline.ship(await pipeline.addVersion(version), 'staging');
  }
  await setByHand(demo, '1.1.1', 'staging');
  await callOrThrow(demo, 'rita', `/pipelines/${pipeline.id}/refresh`, {
    method: 'POST',
  });
});

/** Stages whose version in git is not a promoted one. */
export const outsideChangeScreens: Screen[] = [
  {
    name: 'outside change tab',
    path: reverted(TAB),
    ready: 'text=Changed outside Promotions',
  },
  {
    name: 'outside change panel',
    path: reverted(`${TAB}?stage=staging&view=now`),
    ready: `${DIALOG} >> text=Set by E2E`,
  },
  {
    name: 'outside change warning',
    path: reverted(TAB),
    act: async page => {
      await page.getByLabel('Actions for staging').click();
      await page.getByRole('menuitem', { name: 'Restore 1.2.0' }).click();
    },
    ready: `${DIALOG} >> text=This overwrites a change`,
  },
  {
    name: 'first view panel',
    path: reverted(`${TAB}?stage=prod&view=now`),
    ready: `${DIALOG} >> text=1.0.4`,
  },
];
