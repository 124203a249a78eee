import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  createTestEngine,
  linearPipeline,
  until,
} from '@promotions/testkit/engine';
import { OutboxRecorder } from './__testUtils__/OutboxRecorder';

describeAnyDatabase('versions that share their first artifact', databases => {
  it('are named by what changed, in notifications and advice', async () => {
    const pipeline = linearPipeline();
    pipeline.stages = [{ ...pipeline.stages[0], healthy: ['Healthy'] }];
    const setup = await createTestEngine(databases, { pipeline });
    const { engine, id, knex } = setup;
    const reportHealth = async (status: string) => {
      setup.advanceSeconds(1);
      await engine.reportCondition(id, 'dev', 'Healthy', { status }, ADA);
      await setup.settle();
    };
    for (const version of ['7.0.0', '7.1.0']) {
      const artifacts = [
        { kind: 'generic' as const, name: 'api', version: '1.0.0' },
        { kind: 'generic' as const, name: 'web', version },
      ];
      const { freight } = await engine.createFreight(id, { artifacts }, ADA);
      await engine.createPromotion(
        id,
        { stage: 'dev', freight: freight.id },
        ADA,
      );
      await setup.finish('dev');
      setup.advanceSeconds(1);
      await setup.event(version, 'dev', version);
      await setup.settle();
      await reportHealth('True');
    }
    await reportHealth('False');

    const outbox = new OutboxRecorder(setup.access);
    await until(async () => !(await knex('outbox').first()));
    await outbox.stop();
    const [{ payload }] = outbox.of('stage-unhealthy');
    expect(payload.description).toContain(
      'Roll back dev to 1.0.0 (web 7.0.0).',
    );
  });
});
