import {
  CreatePromotionRequest,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import { ADA, boardStages, TestEngine } from '@promotions/testkit/engine';

/** Releases versions by name, through the real engine. */
export function releaseActions(setup: TestEngine) {
  const { engine, id, store } = setup;
  const ids = new Map<string, string>();
  let events = 0;

  const freight = async (version: string) => {
    ids.set(version, ids.get(version) ?? (await setup.freight(version)));
    return ids.get(version)!;
  };
  const versionOf = (freightId: string | undefined) =>
    [...ids].find(([, each]) => each === freightId)?.[0];
  const request = async (
    version: string,
    stage: string,
    options: Partial<CreatePromotionRequest> = {},
  ) => {
    const wanted = { stage, freight: await freight(version), ...options };
    setup.advanceSeconds(1);
    return engine.createPromotion(id, wanted, ADA);
  };
  const report = (
    version: string,
    stage: string,
    phase?: Parameters<TestEngine['event']>[3],
  ) => setup.event(`event-${events++}`, stage, version, phase);
  const arrive = async (version: string, stage: string) => {
    await setup.finish(stage);
    await report(version, stage);
  };

  return {
    freight,
    versionOf,
    request,
    report,
    /** Ends the running promotion, and reports its version as deployed. */
    arrive,

    async release(version: string, ...stages: string[]) {
      for (const stage of stages) {
        await request(version, stage);
        await arrive(version, stage);
      }
    },

    /** Ends the running promotion as if its steps had partly completed. */
    async interrupt(
      stage: string,
      phase: 'Failed' | 'Aborted',
      desiredState: Promotion['desiredState'],
    ) {
      setup.advanceSeconds(1);
      const running = (await setup.promotions(stage)).find(
        promotion => promotion.phase === 'Running',
      )!;
      const work = { kind: 'promotion', id: running.id } as const;
      const lease = await store.claimWork(work, 'w', setup.access.now(), 9_000);
      const why = 'The migration failed.';
      await engine.finishPromotion(running, lease!.fence, phase, {
        message: why,
        desiredState,
      });
    },

    async wait(seconds: number) {
      setup.advanceSeconds(seconds);
      await setup.settle();
    },

    async health(stage: string, status: string, version?: string) {
      setup.advanceSeconds(1);
      const about = version && (await freight(version));
      await engine.reportCondition(
        id,
        stage,
        'Healthy',
        { status, freight: about },
        ADA,
      );
    },

    /** The versions that were promoted to the stage, oldest first. */
    async history(stage: string) {
      const promotions = await setup.promotions(stage);
      return promotions.reverse().map(item => versionOf(item.freight[0]));
    },

    async board(stage: string) {
      return (await boardStages(setup)).find(({ name }) => name === stage)!;
    },

    async status(version: string) {
      const all = (await setup.snapshot()).freight;
      return all.find(item => item.id === ids.get(version))!.status;
    },
  };
}
