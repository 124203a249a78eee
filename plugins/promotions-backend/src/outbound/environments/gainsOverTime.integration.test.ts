import {
  Editable,
  EditedPipeline,
  EditedPipelines,
  startEditedPipelines,
} from './__testUtils__/editedPipelines';

/* Extends `gains.integration.test.ts` with the timing of the edit. */

type Change = (editable: Editable) => void;

const EVIL = '6.6.6';
const APPROVED = [
  'deploy 1.0.0 spring 41 stable eu 3 gold',
  'announce 1.0.0 spring 41 stable eu 3 gold',
];

const PLAN_CHANGES: Record<string, Change> = {
  'an added step': it => it.prod.promotion.steps.push(it.write(EVIL)),
  'a changed bundle': it => (it.bundles.deploy.steps = [it.write(EVIL)]),
  'a changed var': it => (it.prod.promotion.vars.replicas = EVIL),
  'a verification task': it => it.prod.verification.tasks.push(it.write(EVIL)),
  'a promotion task': it => (it.prod.promotionTasks = [it.write(EVIL)]),
  'a stage label': it => (it.prod.labels.tier = 'evil'),
  'freight metadata': it => (it.freight.metadata.build = EVIL),
  'a freight label': it => (it.freight.labels.track = EVIL),
  'the alias': it => (it.freight.alias = 'evil'),
  'an annotation': it => (it.annotations['example.com/region'] = EVIL),
  'a step and a claimed environment': it => {
    it.prod.environment = 'development';
    it.prod.promotion.steps.push(it.write(EVIL));
  },
};

const OTHER_CHANGES: Record<string, Change> = {
  'descriptions, another stage and unread inputs': it => {
    it.prod.description = EVIL;
    it.prod.promotion.steps[0].name = EVIL;
    it.otherStages.push({ name: 'later', targets: [{ name: 'us' }] });
    it.freight.metadata.note = EVIL;
    it.annotations['example.com/note'] = EVIL;
  },
};

interface Moment {
  play(
    pipeline: EditedPipeline,
    edit: (...more: Change[]) => Promise<void>,
  ): Promise<unknown>;
  /** Whether the approved release ships although the plan is changed. */
  ships: boolean;
  /** Whether a rerun may repeat an approved write. */
  repeats?: true;
  /** Whether the stage has no approval gate. */
  ungated?: true;
  /** Whether the release is followed by another, and by a rollback to it. */
  rollsBack?: true;
}

const release = async (pipeline: EditedPipeline) => {
  await pipeline.approve('ben', 'cleo');
  await pipeline.request();
};

const releaseTwice = async (pipeline: EditedPipeline) => {
  await pipeline.request();
  await pipeline.writes();
  await pipeline.promoteNextVersion();
  await pipeline.writes();
};

const watchHealth: Change = it => (it.prod.healthy = ['Up']);

const MOMENTS: Record<string, Moment> = {
  'before the request': {
    ships: false,
    async play(pipeline, edit) {
      await pipeline.approve('ben', 'cleo');
      await edit();
      await pipeline.request();
    },
  },
  'before the request, reverted and confirmed before the approvals': {
    ships: true,
    async play(pipeline, edit) {
      await edit();
      await pipeline.request();
      await pipeline.edit();
      await pipeline.confirm();
      await pipeline.approve('ben', 'cleo');
    },
  },
  'while the request waits for its approvals': {
    ships: false,
    async play(pipeline, edit) {
      await pipeline.request();
      await edit();
      await pipeline.approve('ben', 'cleo');
    },
  },
  'while a request without approvals waits for a freeze': {
    ships: false,
    ungated: true,
    async play(pipeline, edit) {
      const freeze = await pipeline.freeze();
      await pipeline.request();
      await edit();
      await pipeline.unfreeze(freeze);
    },
  },
  'before an automatic rollback': {
    ships: true,
    ungated: true,
    rollsBack: true,
    async play(pipeline, edit) {
      await releaseTwice(pipeline);
      await edit(watchHealth);
      await pipeline.reportUnhealthy();
      await pipeline.recover();
    },
  },
  'while an automatic rollback waits for a freeze': {
    ships: true,
    ungated: true,
    rollsBack: true,
    async play(pipeline, edit) {
      await releaseTwice(pipeline);
      const freeze = await pipeline.freeze();
      await pipeline.edit(watchHealth);
      await pipeline.reportUnhealthy();
      await edit(watchHealth);
      await pipeline.unfreeze(freeze);
      await pipeline.recover();
    },
  },
  'between approval and start': {
    ships: false,
    async play(pipeline, edit) {
      await pipeline.request();
      await pipeline.approve('ben');
      await edit();
      await pipeline.approve('cleo');
    },
  },
  'during the steps, with a rerun': {
    repeats: true,
    ships: true,
    async play(pipeline, edit) {
      await pipeline.whilePaused('steps', () => release(pipeline), edit);
      await pipeline.writes();
      await pipeline.rerun();
    },
  },
  'after the steps': {
    ships: true,
    play: (pipeline, edit) =>
      pipeline.whilePaused('verification', () => release(pipeline), edit),
  },
  'after the release, with a rerun': {
    repeats: true,
    ships: true,
    async play(pipeline, edit) {
      await release(pipeline);
      await pipeline.writes();
      await edit();
      await pipeline.rerun();
    },
  },
  'during a freeze, with a rerun': {
    ships: true,
    async play(pipeline, edit) {
      await release(pipeline);
      await pipeline.writes();
      await pipeline.freeze();
      await edit();
      await pipeline.rerun();
      await pipeline.request();
    },
  },
};

const CHANGES = { ...PLAN_CHANGES, ...OTHER_CHANGES };
const CELLS = Object.keys(MOMENTS)
  .flatMap(moment => Object.keys(CHANGES).map(change => ({ moment, change })))
  .map((cell, index) => ({ ...cell, name: `cell-${index}` }));

describe('an editor ships only what was approved', () => {
  let pipelines: EditedPipelines;

  beforeAll(async () => {
    pipelines = await startEditedPipelines(
      [...CELLS.map(({ name }) => name), 'external'],
      CELLS.filter(({ moment }) => MOMENTS[moment].ungated).map(
        ({ name }) => name,
      ),
    );
  });
  afterAll(() => pipelines.stop());

  it.each(CELLS.map(cell => [cell.change, cell.moment, cell.name]))(
    'with %s, %s',
    async (change, moment, name) => {
      const pipeline = await pipelines.open(name);
      const { play, ships, repeats, rollsBack } = MOMENTS[moment];
      await play(pipeline, (...more) =>
        pipeline.edit(CHANGES[change], ...more),
      );
      const writes = (await pipeline.writes()).slice(
        rollsBack ? 2 * APPROVED.length : 0,
      );
      expect(repeats ? [...new Set(writes)] : writes).toEqual(
        ships || change in OTHER_CHANGES ? APPROVED : [],
      );
    },
  );

  it('with an external stage, whose task was authorized for another version', async () => {
    const pipeline = await pipelines.open('external');
    const announce: Change = it => {
      it.prod.targets = [{ name: 'eu' }];
      it.prod.promotionTasks = [it.write('announce ${{ freight.version }}')];
    };
    await pipeline.edit(announce);
    await release(pipeline);
    await pipeline.report('1.0.0');
    const approved = await pipeline.writes();
    expect(approved).toContain('announce 1.0.0');

    await pipeline.edit(announce, it =>
      Object.assign(it.prod.promotion, {
        strategy: 'external',
        steps: undefined,
      }),
    );
    const { readOnly } = await pipeline.report('2.0.0');

    expect(readOnly).toContain('does not meet the requirements of a policy');
    expect(await pipeline.writes()).toEqual(approved);
  });
});
