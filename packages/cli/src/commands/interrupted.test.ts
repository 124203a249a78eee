import { createBackendModule } from '@backstage/backend-plugin-api';
import {
  createStepRunner,
  promotionsExtensionPoint,
} from '@promotions/backstage-plugin-promotions-node';
import { until } from '@promotions/testkit/engine';
import { z } from 'zod';
import { CliBackend, startCliBackend } from '../__testUtils__/cliBackend';

/** A step ignores an abort until this settles. */
let endJob: () => void;
const job = new Promise<void>(resolve => {
  endJob = resolve;
});
let startedJobs = 0;

const slowJob = createBackendModule({
  pluginId: 'promotions',
  moduleId: 'slow-job',
  register(reg) {
    reg.registerInit({
      deps: { promotions: promotionsExtensionPoint },
      async init({ promotions }) {
        promotions.addStepRunner(
          createStepRunner({
            uses: 'ci-job',
            description: 'Ends when the test says so.',
            schema: { config: z.object({}) },
            async run() {
              startedJobs++;
              await job;
              return { status: 'Succeeded' };
            },
          }),
        );
      },
    });
  },
});

let cli: CliBackend;
beforeAll(async () => {
  cli = await startCliBackend(['again'], { features: [slowJob] });
});
afterAll(() => cli.backend.stop());

it('promotes a version again while its promotion is being aborted', async () => {
  await cli.edit('again', /- uses: fail/, '- uses: ci-job\n          $&');
  await cli.run('create-version again --artifact app=1.0.0');
  await cli.run('promote again dev 1.0.0');
  await until(() => startedJobs > 0);
  await cli.run('abort again dev');

  const again = await cli.run('promote again dev 1.0.0');
  endJob();
  expect(again).toMatchObject({ code: 0, stderr: '' });

  await until(async () =>
    (await cli.promotions('again', 'dev')).every(it => it.finishedAt),
  );
  expect(await cli.promotions('again', 'dev')).toMatchObject([
    { phase: 'Succeeded' },
    { phase: 'Aborted' },
  ]);
});
