import {
  Promotion,
  RetryPromotionRequest,
  StageDocument,
} from '@promotions/backstage-plugin-promotions-common';
import {
  createStepRunner,
  StepRunner,
} from '@promotions/backstage-plugin-promotions-node';
import { TestDatabases } from '@promotions/testkit/databases';
import {
  ADA,
  singleStagePipeline,
  startStage,
} from '@promotions/testkit/engine';
import { goodDocument } from '@promotions/testkit/fixtures';
import { z } from 'zod';
import { builtInSteps } from '../../../steps';

export type TestStage = Omit<StageDocument, 'name'>;
export type Steps = NonNullable<NonNullable<TestStage['promotion']>['steps']>;

export const effect = (id: string, more: Partial<Steps[number]> = {}) => ({
  uses: 'effect',
  id,
  ...more,
});

const TRAITS: Record<string, Partial<StepRunner>> = {
  effect: {},
  build: { buildsWorkDir: true },
  pending: { withdraw: async () => {} },
  job: { withdraw: async () => {}, finalOnSuccess: true },
  notify: { passive: true },
  'git-push': {},
  'git-open-pr': { passive: true, withdraw: async () => {} },
  'git-wait-for-pr': { passive: true },
  'wait-for-condition': { passive: true },
  'wait-for-deployment': { passive: true },
};

/**
 * A stage on the real engine and worker. Its steps record their IDs in `ran`,
 * and fail while they are in `broken`.
 */
export async function retryStage(databases: TestDatabases, stage: TestStage) {
  const ran: string[] = [];
  const keys: string[] = [];
  const broken = new Set<string>();
  const runners = Object.entries(TRAITS).map(([uses, traits]) => ({
    ...createStepRunner({
      uses,
      description: uses,
      schema: { config: z.looseObject({}) },
      async run({ alias, config, replay, target, idempotencyKey }) {
        ran.push(replay ? `replay ${alias}` : alias);
        keys.push(idempotencyKey);
        const url = `https://forge.example.com/${target?.name}`;
        return broken.has(replay ? `replay ${alias}` : alias)
          ? { status: 'Failed', message: 'It broke.', terminal: true }
          : { status: 'Succeeded', output: { url, ...config } };
      },
    }),
    ...traits,
  }));
  const fixture = await startStage(databases, { stage, runners });
  fixture.registry.addStepRunner(...builtInSteps, ...runners);
  const { engine, store, access, waitForEnd } = fixture;

  const retry = async (
    { id }: Pick<Promotion, 'id'>,
    request: RetryPromotionRequest = {},
  ) => (await engine.retryPromotion(id, request, ADA)).promotion!;

  return {
    ...fixture,
    ran,
    keys,
    broken,
    retry,
    /** Promotes a version while the steps are broken, and then fixes them. */
    async failAt(ids: string | string[], version = '2.0.0') {
      [ids].flat().forEach(id => broken.add(id));
      const failed = await waitForEnd(await fixture.promote(version));
      expect(failed.phase).not.toBe('Succeeded');
      broken.clear();
      ran.length = 0;
      return failed;
    },
    retryToEnd: async (failed: Pick<Promotion, 'id'>) =>
      waitForEnd(await retry(failed)),
    edit: (changed: TestStage) =>
      store.savePipelineDocument(
        goodDocument({ pipeline: singleStagePipeline({ stage: changed }) }),
        access.now(),
      ),
  };
}

export type RetryStage = Awaited<ReturnType<typeof retryStage>>;
