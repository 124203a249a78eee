import { mockServices } from '@backstage/backend-test-utils';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { createMockOutbound } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { ADA, createTestEngine } from '@promotions/testkit/engine';
import { pipeline, stage } from '@promotions/testkit/fixtures';
import { z } from 'zod';
import { readSnapshot } from '../../engine/changePipeline';
import { createFreight } from '../../engine/commands/freight/createFreight';
import { image } from './__testUtils__/setUp';
import { MissingArtifactPoller } from './MissingArtifactPoller';
import { resolveArtifacts } from './resolveArtifacts';

const DIGEST = `sha256:${'a'.repeat(64)}`;

describeAnyDatabase('an image that does not exist yet', databases => {
  async function setUp(dev = stage('dev')) {
    const engine = await createTestEngine(databases, {
      automatic: ['dev'],
      pipeline: pipeline({ stages: [dev] }),
    });
    const { access, id } = engine;
    const resolveDigest = jest.fn();
    /** Simulates a registry in which only the existence lookup finds the image. */
    const source = {
      uses: 'image',
      description: 'Lists nothing.',
      schema: z.unknown(),
      discover: async () => ({ artifacts: [] }),
      resolveDigest,
    };
    const context = {
      access,
      source: () => source,
      outboundFor: () => createMockOutbound({}),
      logger: mockServices.logger.mock(),
      timeoutMs: 1000,
    };
    return {
      resolveDigest,
      logger: context.logger,
      promotions: () => engine.promotions(),
      async create(more = {}) {
        const request = { artifacts: [image('1.0.0')], ...more };
        const draft = await resolveArtifacts(context, id, request);
        return (await createFreight(access, id, draft, ADA)).freight;
      },
      async poll() {
        await new MissingArtifactPoller(context).poll(
          await readSnapshot(access, id),
        );
        return (await engine.snapshot()).freight[0];
      },
    };
  }

  it('is created with its digest if it is pushed during the lookups', async () => {
    const { create, resolveDigest } = await setUp();
    resolveDigest.mockResolvedValue(DIGEST);
    expect((await create()).artifacts).toMatchObject([{ digest: DIGEST }]);
  });

  it.each([{}, { allowMissing: true }])(
    'gets its digest after a creation with %j',
    async more => {
      const { create, poll, resolveDigest } = await setUp();
      expect((await create(more)).missing).toBeDefined();

      resolveDigest.mockResolvedValue(DIGEST);
      const { artifacts, missing } = await poll();

      expect(artifacts).toMatchObject([{ digest: DIGEST }]);
      expect(missing).toBeUndefined();
    },
  );

  it.each([
    ['still awaited during an outage', new Error('HTTP 503'), 0],
    ['no longer awaited once access is denied', new TerminalError('Denied'), 1],
  ])('is %s, which is logged', async (_, error, count) => {
    const { create, poll, resolveDigest, logger, promotions } = await setUp();
    await create();

    resolveDigest.mockRejectedValue(error);
    await poll();

    expect(await promotions()).toHaveLength(count);
    expect(logger.warn).toHaveBeenCalledWith(
      expect.stringContaining('Failed to look up'),
      expect.objectContaining({ message: error.message }),
    );
  });

  it('enters a stage that may build it in the pass that creates it', async () => {
    const steps = ['build', 'deploy'].map(id => ({
      id,
      uses: 'http',
      with: {},
      continueOnError: false,
      retry: {},
    }));
    const { create, promotions } = await setUp({
      ...stage('dev'),
      promotion: { vars: {}, steps, manual: false },
    });

    expect((await create()).missing).toBeDefined();

    expect(await promotions()).toHaveLength(1);
  });
});
