import {
  FreightRequest,
  Pipeline,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  aPolicy,
  approvalGate,
  RITA,
  stageAfter,
  boardStages,
} from '@promotions/testkit/engine';
import { goodDocument, pipeline } from '@promotions/testkit/fixtures';
import * as fc from 'fast-check';
import { Random } from '../../execution/steps/__testUtils__/random';
import { HistoryPlayer, Version } from '../__testUtils__/HistoryPlayer';
import { TwinEngines } from '../__testUtils__/TwinEngines';

const SEED = process.env.PROMOTIONS_TEST_SEED ?? '';
const IS_FULL = process.env.PROMOTIONS_PROPERTY_RUNS === 'full';
/** The second history automates fewer stages than the first. */
const [HISTORIES, ROUNDS] = IS_FULL ? [2, 24] : [1, 6];

const approval = [approvalGate('release')];
const origin = (name: string, alternativeTo?: string) => ({
  name,
  subscriptions: [],
  creation: 'Manual' as const,
  alternativeTo,
});

/** Replaces the stage's request with one for each of the changes. */
function requesting(stage: Stage, ...changes: Array<Partial<FreightRequest>>) {
  const freight = changes.map(change => ({ ...stage.freight[0], ...change }));
  return { ...stage, freight };
}

function promoting(stage: Stage, options: Partial<Stage['promotion']>): Stage {
  return { ...stage, promotion: { ...stage.promotion, ...options } };
}

const dev = stageAfter('dev', []);
const { sources } = stageAfter('', ['dev']).freight[0];
const both = [{}, { origin: 'chart' }];

const PIPELINES = {
  'a stage that falls behind': pipeline({
    origins: [origin('app')],
    stages: [
      dev,
      stageAfter('staging', ['dev']),
      stageAfter(
        'prod',
        ['staging'],
        [{ kind: 'noUpstreamFailure', name: 'ok' }],
      ),
      stageAfter('standby', ['dev'], approval),
    ],
  }),
  'a control-flow stage': pipeline({
    origins: [origin('app')],
    stages: [
      dev,
      promoting(stageAfter('gate', ['dev'], approval, { targets: [] }), {
        steps: [],
      }),
      stageAfter('staging', ['dev']),
      stageAfter('prod', ['gate']),
    ],
  }),
  'two origins': pipeline({
    origins: [origin('app'), origin('chart')],
    stages: [
      requesting(dev, ...both),
      promoting(requesting(stageAfter('staging', ['dev']), ...both), {
        together: true,
      }),
      requesting(stageAfter('prod', ['staging'], approval), ...both),
    ],
  }),
  'hotfixes and a change limit': pipeline({
    origins: [origin('app'), origin('hotfix', 'app')],
    stages: [
      requesting(dev, {}, { via: 'hotfix' }),
      requesting(stageAfter('staging', []), {
        sources: { ...sources, selection: 'MatchUpstream' },
      }),
      promoting(
        requesting(stageAfter('prod', ['dev']), {}, { via: 'hotfix' }),
        {
          maxAutoChange: 'patch',
        },
      ),
    ],
  }),
};

// `TwinEngines` compares every write and every answer.
describeAnyDatabase('partial and complete snapshots', databases => {
  let succeeded = 0;

  async function start(document: Pipeline, automatic: string[]) {
    const twins = await TwinEngines.create(databases, 2, {
      pipeline: document,
      automatic,
      policies: [
        aPolicy('safe', { autoRollback: true, rollbackGracePeriod: 0 }),
      ],
    });
    return new HistoryPlayer(twins, document.stages);
  }

  it.each(
    Object.entries(PIPELINES).flatMap(([name, document]) =>
      Array.from({ length: HISTORIES }, (_, n) => [name, n, document] as const),
    ),
  )('agree with %s, in random history %i', async (name, n, document) => {
    const random = new Random(fc.hash(`${SEED}${name}${n}`) >>> 0);
    const names = document.stages.map(stage => stage.name);
    const player = await start(document, names.slice(1 + (n % 2)));
    const origins = ['app', ...document.origins.map(it => it.name)];
    for (let round = 0; round < ROUNDS; round++) {
      await player.playRound(round, origins, random);
    }
    // Otherwise, they would agree trivially.
    expect(player.twins.partialReads).toBeGreaterThan(ROUNDS);
    const { promotions } = await player.twins.setup.snapshot();
    succeeded += promotions.filter(it => it.phase === 'Succeeded').length;
  });

  it('have been compared after many promotions', () => {
    expect(succeeded).toBeGreaterThan(HISTORIES * ROUNDS * 2);
  });

  // Without automation, so that no stage requires more freight.
  it('agree that an old rejection blocks another spelling', async () => {
    const player = await start(PIPELINES['a stage that falls behind'], []);
    await player.reject(await player.create('1.0.0'));
    for (const version of ['1.0.1', '1.0.2', '1.0.3']) {
      await player.create(version);
    }
    await player.request(await player.create('v1.0.0'), 'dev');
    expect(await player.twins.setup.promotions('dev')).toEqual([]);
  });

  it('agree where only an old version can decide', async () => {
    const document = PIPELINES['a stage that falls behind'];
    const player = await start(document, ['standby']);
    const { setup } = player.twins;
    const latest = async (stage: string) => (await setup.promotions(stage))[0];
    const versions: Version[] = [];
    for (let n = 0; n < 10; n++) {
      versions.push(await player.create(`1.0.${n}`));
      await player.release(versions[n], 'dev');
      if (n === 1) {
        await setup.engine.setHold(
          setup.id,
          { stage: 'standby', origin: 'app' },
          RITA,
        );
        await player.approve(versions[1], 'standby');
      }
    }

    // The only candidate was approved long ago.
    await player.inspect(versions[1]);
    await player.resume('standby', 'app');
    expect((await latest('standby')).freight).toEqual([versions[1].id]);

    // A rollback skips the recent releases, which are all rejected.
    for (const version of versions.slice(2, 9)) {
      await player.reject(version);
    }
    await player.inspect(versions[0]);
    const [{ rollback }] = await boardStages(setup);
    expect(rollback?.freight).toBe(versions[1].id);
    await player.release(versions[1], 'dev');
    expect((await latest('dev')).rollback?.from).toEqual([versions[9].id]);

    await player.report(versions[0], 'staging');
    await player.changeOutside(versions[3], 'prod');
    await player.inspect(await player.create('1.0.0'));

    // All versions move when their origin becomes an alternative.
    const origins = [origin('main'), origin('app', 'main')];
    await setup.store.savePipelineDocument(
      goodDocument({ pipeline: { ...document, origins } }),
      setup.access.now(),
    );
    await player.health('dev', 'True');
    const { freight } = await setup.snapshot();
    expect(new Set(freight.map(it => it.origin))).toEqual(new Set(['main']));
  });
});
