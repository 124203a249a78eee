import { until } from '@promotions/testkit/engine';
import { describeSqlite } from '@promotions/testkit/databases';
import { TOKEN } from '@promotions/testkit/github';
import { outputOf, withScenario } from './__testUtils__/Scenario';

// Concurrent tests share the CPU.
jest.setTimeout(120_000);

describeSqlite('the pull-request strategy', databases => {
  it.concurrent(
    'opens a pull request and makes the freight current once it is merged',
    withScenario(async s => {
      await s.open(s.strategy());
      const promotionId = await s.promote('2.0.0');
      const pull = await until(async () => s.repo.pulls[0]);
      const { alias } = (await s.client.getPromotion(promotionId))
        .freightDetails[0];
      expect(pull).toMatchObject({
        base: 'main',
        head: `promotions/podinfo/dev/${alias}-${promotionId}`,
        title: 'Promote podinfo 2.0.0 to dev',
      });
      expect(pull.body).toContain(
        `Promotes 2.0.0 (${alias}) to dev of component:default/podinfo.`,
      );
      expect(pull.body).toContain(
        `Requested by user:default/ada, see http://localhost:3000/promotions/runs/${promotionId}.`,
      );
      const proposed = await until(() => s.condition());
      expect(proposed).toMatchObject({
        status: 'True',
        reason: 'Open',
        url: `${s.github.server.baseUrl}/git/deploy/pull/1`,
      });
      expect((await s.stage()).current).toEqual([]);

      const merged = await s.repo.merge(1);
      const details = await s.ended(promotionId);
      expect(details.phase).toBe('Succeeded');
      expect(outputOf(details, 'wait-for-pr')).toMatchObject({
        commit: merged,
      });
      const after = await s.stage();
      expect(await s.condition()).toMatchObject({
        status: 'False',
        reason: 'Merged',
      });
      expect(after.current).toMatchObject([
        { freight: details.freightDetails[0].id },
      ]);
      expect(s.repo.pulls).toHaveLength(1);

      const responses = JSON.stringify([
        details,
        after,
        await s.client.getPromotionLog(promotionId),
        await s.timeline(),
      ]);
      expect(responses).not.toContain(TOKEN);
    }),
  );

  it.concurrent(
    'fails when the pull request is closed, and a later promotion opens a new one',
    withScenario(async s => {
      await s.open(s.strategy());
      const first = await s.promote('2.0.0');
      await until(async () => s.repo.pulls[0]);
      await s.repo.close(1);
      const failed = await s.ended(first);
      expect(failed).toMatchObject({ phase: 'Failed' });
      expect(failed.message).toContain('closed without being merged');
      expect(await s.condition()).toMatchObject({
        status: 'False',
        reason: 'Closed',
      });

      const [{ alias }] = failed.freightDetails;
      const second = await s.request(alias);
      await until(async () => s.repo.pulls[1]);
      await s.repo.merge(2);
      const last = await s.ended(second);
      expect(`${last.phase} ${last.message ?? ''}`).toBe('Succeeded ');
      expect(await s.repo.file('dev/values.yaml')).toContain('tag: 2.0.0');
    }),
  );

  it.concurrent(
    'closes the pull request when the version is rejected',
    withScenario(async s => {
      await s.open(s.strategy());
      const id = await s.promote('2.0.0');
      await until(() => s.condition());
      const { pipelineId, freight } = await s.client.getPromotion(id);
      await s.client.rejectFreight(pipelineId, {
        freight: freight[0],
        reason: 'Bad.',
      });

      const ended = await s.ended(id);
      expect(ended).toMatchObject({
        phase: 'Aborted',
        message: 'Rejected by ada: Bad.',
      });
      expect(ended.desiredState).toBeUndefined();
      expect(s.repo.pulls).toMatchObject([{ state: 'closed' }]);
    }),
  );

  it.concurrent(
    'opens only one pull request if the backend stops before recording it',
    withScenario(async s => {
      const { database } = await databases.create();
      s.github.intercept = (moment, route) =>
        moment === 'after' && route.startsWith('POST') ? 'hang' : undefined;
      await s.open(s.strategy(), {}, database);
      const promotionId = await s.promote('2.0.0');
      await until(async () => s.repo.pulls[0]);
      await s.stop();

      s.github.intercept = () => undefined;
      await s.start({}, database);
      await until(() => s.condition());
      await s.repo.merge(1);
      const details = await s.ended(promotionId);
      expect(details.phase).toBe('Succeeded');
      expect(outputOf(details, 'open-pr')).toMatchObject({ number: 1 });
      expect(s.repo.pulls).toHaveLength(1);
    }),
  );

  it.concurrent(
    'merges automatically with `merge: true`, and resumes after a rate limit',
    withScenario(async s => {
      let busy = 2;
      s.github.intercept = moment =>
        moment === 'before' && busy-- > 0
          ? { status: 429, headers: { 'retry-after': '1' } }
          : undefined;
      await s.open(s.strategy(', merge: true'));
      const details = await s.ended(await s.promote('2.0.0'));
      expect(details.phase).toBe('Succeeded');
      expect(outputOf(details, 'merge-pr')).toMatchObject({
        commit: await s.repo.head('main'),
      });
      expect(await s.repo.file('dev/values.yaml')).toContain('tag: 2.0.0');
      expect(s.repo.pulls).toHaveLength(1);
    }),
  );

  it.concurrent(
    'is rejected for a repository without a provider',
    withScenario(async s => {
      const elsewhere = s.github.cloneUrl.replace('localhost', '127.0.0.1');
      await s.writeDocument(s.strategy().replace(s.github.cloneUrl, elsewhere));
      await s.start();
      const { items } = await s.client.listPipelines({});
      expect(
        items[0].document.errors.map(({ message }) => message),
      ).toContainEqual(
        expect.stringContaining(`No pull request provider for ${elsewhere}.`),
      );
    }),
  );
});
