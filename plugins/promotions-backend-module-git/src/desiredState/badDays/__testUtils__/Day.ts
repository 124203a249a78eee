/* eslint-disable jest/no-standalone-expect -- tests call these methods */
import { PromotionRefusedError } from '@promotions/backstage-plugin-promotions-common';
import { TestDatabase, TestDatabases } from '@promotions/testkit/databases';
import { createHash } from 'node:crypto';
import { Ledger, Referee } from './Referee';
import {
  fileOf,
  Setup,
  StageName,
  STAGES,
  tagIn,
  withTag,
  World,
} from './World';

/** Each action is followed by a check of the invariants. */
export type Action =
  | 'release'
  | 'deploy'
  | 'failToDeploy'
  | 'setOlderTag'
  | 'setUnknownTag'
  | 'setTagDuringPush'
  | 'revert'
  | 'squash'
  | 'editOtherKeys'
  | 'promoteOtherTeam'
  | 'promoteManually'
  | 'promoteTagInGit'
  | 'handBack'
  | 'takeOver'
  | 'setNewestTag'
  | 'setAnyTag'
  | 'pauseProd'
  | 'resumeProd'
  | 'resume'
  | 'poll'
  | 'backUp'
  | 'restore'
  | 'upgrade';

/** Returns a function that picks values in an order that the seed determines. */
export function seededPicker(seed: string) {
  let count = 0;
  return <T>(values: readonly T[]): T => {
    const hash = createHash('sha256').update(`${seed} ${count++}`).digest();
    return values[hash.readUInt32BE() % values.length];
  };
}

export interface DayOptions {
  databases: TestDatabases;
  setup: Setup;
  pick: ReturnType<typeof seededPicker>;
  /** Counts a kind of event. */
  count(situation: string): void;
}

/** Simulates one day of actions by people, another team and the cluster. */
export class Day implements Record<Action, (stage: StageName) => unknown> {
  readonly referee: Referee;
  readonly #log: string[] = [];
  readonly #tags: string[] = [];
  #backup?: { database: TestDatabase; ledger: Ledger };

  private constructor(
    readonly world: World,
    private readonly options: DayOptions,
  ) {
    this.referee = new Referee(world, options.count);
  }

  /** Plays a day that starts with 1.0.0 verified in both stages. */
  static async play(options: DayOptions, play: (day: Day) => Promise<void>) {
    const world = await World.start(options.databases, options.setup);
    const day = new Day(world, options);
    try {
      await day.act('release');
      await day.act('deploy', 'staging');
      await day.act('deploy', 'prod');
      await play(day);
    } catch (error) {
      throw new Error(await day.#describe(), { cause: error });
    } finally {
      await world.stop();
    }
  }

  async act(action: Action, stage: StageName = 'staging'): Promise<void> {
    this.#log.push(`${action} ${stage}`);
    await this[action](stage);
    await this.world.settle();
    await this.referee.check();
  }

  async release() {
    this.#tags.push(`${this.#tags.length + 1}.0.0`);
    await this.world.shop.release(this.#tags.at(-1)!);
  }

  /** The target deploys the head of the branch. */
  async deploy(stage: StageName) {
    const commit = await this.#head();
    await this.referee.recordDeployment(stage, commit);
    await this.world.shop.report(stage, commit);
    // Earlier drift is shown while the commit is being read.
    await this.world.shop.stageWhen(
      stage,
      ({ targets: [{ state }] }) => state?.freight ?? state?.value,
    );
  }

  async failToDeploy(stage: StageName) {
    await this.world.shop.report(stage, await this.#head(), 'Failed');
  }

  async setOlderTag(stage: StageName) {
    const tag = this.options.pick(['0.1.0', ...this.#tags.slice(-3, -1)]);
    await this.#edit(stage, text => withTag(text, tag));
  }

  /** A bot's commit, which follows each build. */
  async setNewestTag(stage: StageName) {
    await this.#setTag(stage, this.#tags.at(-1)!);
  }

  /** A bot's commit, which may go forward, back, or past another stage. */
  async setAnyTag(stage: StageName) {
    await this.#setTag(stage, this.options.pick(this.#tags));
  }

  /** Makes the stage external. */
  async handBack(stage: StageName) {
    const { sightings, written } = this.referee.ledger;
    sightings[stage] ??= [];
    // The first promotion after a takeover replaces whatever the bot has left.
    written[stage] = undefined;
    await this.world.setExternal(stage, true);
  }

  async takeOver(stage: StageName) {
    if (this.world.external.has(stage)) {
      this.referee.ledger.sightings[stage] = undefined;
      await this.world.setExternal(stage, false);
      this.options.count('takenOver');
    }
  }

  /** Keeps a version in staging, until the bot has had time to roll it back. */
  async pauseProd() {
    const { shop, external } = this.world;
    if (!external.has('prod')) {
      await shop.client.setHold(shop.id, { stage: 'prod', origin: 'default' });
    }
  }

  resumeProd() {
    return this.resume('prod');
  }

  async setUnknownTag(stage: StageName) {
    const tag = this.options.pick(['0.9.0-hotfix', '99.0.0']);
    await this.#edit(stage, text => withTag(text, tag));
  }

  /** The change comes after the clone, and after the check of its contents. */
  async setTagDuringPush() {
    const { beforePush } = this.world;
    beforePush.push(async () => {
      await this.setOlderTag('staging');
      this.options.count('raced');
    });
    await this.release();
    await this.world.settle();
    beforePush.length = 0;
  }

  /** Reverts the last commit that changed the stage's file. */
  async revert(stage: StageName) {
    const { remote } = this.world;
    const [commit, parent] = (
      await remote.served('log', '-1', '--format=%H %P', '--', fileOf(stage))
    ).split(' ');
    if (parent) {
      const text = await remote.file(fileOf(stage), parent);
      await remote.commit(`Revert\n\nThis reverts commit ${commit}.`, {
        [fileOf(stage)]: `${text}\n`,
      });
      this.options.count('reverted');
    }
  }

  /** Replaces the last commits with one, by a force push. */
  squash() {
    const { remote } = this.world;
    return this.#harmlessly('squashed', async () => {
      const all = (await remote.served('rev-list', 'main')).split('\n');
      const base = this.options.pick(all.slice(1, 5));
      const commit = await remote.served(
        'commit-tree',
        'main^{tree}',
        '-p',
        base,
        '-m',
        'Squash',
      );
      await remote.served('update-ref', 'refs/heads/main', commit);
    });
  }

  editOtherKeys(stage: StageName) {
    const edit = this.options.pick<(text: string) => string>([
      text => text.replace(/replicas: \d+/, `replicas: ${this.#log.length}`),
      text => `# Reviewed\n${text.replace(/tag: ([\w.-]+)/, 'tag: "$1"')}`,
      text => `${text}\nsidecar${this.#log.length}: envoy:1.0.0`,
    ]);
    return this.#harmlessly('edited', () => this.#edit(stage, edit));
  }

  /** The other team uses the same image name and version numbers. */
  promoteOtherTeam() {
    const { billing } = this.world;
    return this.#harmlessly('otherTeam', async () => {
      const freight = await billing.release(this.options.pick(this.#tags));
      await billing.promote('live', freight);
    });
  }

  async promoteManually(stage: StageName) {
    await this.#promote(stage, this.options.pick(this.#tags.slice(-3)));
  }

  /** A person adopts the version that git has, so that nothing is pushed. */
  async promoteTagInGit(stage: StageName) {
    const tag = await this.referee.tagAt(stage);
    if (this.#tags.includes(tag)) {
      await this.#promote(stage, tag);
    }
  }

  /** A person resumes automation, having seen what git has. */
  async resume(stage: StageName) {
    const { shop } = this.world;
    await this.poll();
    if ((await shop.stage(stage)).holds.length > 0) {
      this.referee.ledger.accepted[stage] = await this.referee.tagAt(stage);
      await shop.client.liftHold(shop.id, { stage, origin: 'default' });
    }
  }

  async poll() {
    await this.world.poll();
    await this.referee.check();
    await this.referee.checkDesired();
  }

  async backUp() {
    const ledger = structuredClone(this.referee.ledger);
    this.#backup = { database: await this.world.backUp(), ledger };
  }

  async restore() {
    if (this.#backup) {
      const { database, ledger } = this.#backup;
      this.#backup = undefined;
      this.referee.ledger = ledger;
      await this.world.restore(database);
      this.options.count('restored');
    }
  }

  async upgrade() {
    const { ledger } = this.referee;
    ledger.accepted = {};
    // Without records, the backend reads only the last commit of each stage.
    for (const stage of STAGES) {
      ledger.commits[stage] = ledger.commits[stage]
        .slice(-1)
        .map(commit => ({ ...commit, isRecorded: false }));
    }
    await this.world.upgrade();
    await Promise.all(
      STAGES.map(name => this.world.shop.stageWhen(name, it => it.desired)),
    );
    this.options.count('upgraded');
  }

  /** An edit of anything but a tag changes no state, even once it is deployed. */
  async #harmlessly(situation: string, edit: () => Promise<unknown>) {
    const { referee, world } = this;
    await this.poll();
    // Any report would end the wait of a repeated promotion that has pushed.
    for (const stage of STAGES) {
      const { run } = await world.shop.stage(stage);
      if (run?.redeployment && run.deploy === 'Progressing') {
        await this.act('deploy', stage);
      }
    }
    const before = await referee.state();
    await edit();
    await world.settle();
    await world.poll();
    for (const stage of STAGES) {
      const { state } = (await world.shop.stage(stage)).targets[0];
      const commit = referee.ledger.deployed[stage];
      if (
        state?.phase === 'Succeeded' &&
        (await referee.tagAt(stage, commit)) === (await referee.tagAt(stage))
      ) {
        await this.deploy(stage);
      }
    }
    await world.settle();
    expect(await referee.state()).toEqual(before);
    this.options.count(situation);
  }

  async #setTag(stage: StageName, tag: string) {
    if ((await this.referee.tagAt(stage)) !== tag) {
      await this.#edit(stage, text => withTag(text, tag));
    }
  }

  async #edit(stage: StageName, edit: (text: string) => string) {
    const { remote } = this.world;
    const text = edit(await remote.file(fileOf(stage)));
    await remote.commit(`Edit ${stage}, which has ${tagIn(text)}`, {
      [fileOf(stage)]: `${text}\n`,
    });
  }

  async #promote(stage: StageName, tag: string) {
    const { shop } = this.world;
    // Creating a version again returns it, unless a restore has lost it.
    const freight = await shop.release(tag);
    const request = shop.client.createPromotion(shop.id, { stage, freight });
    if (this.world.external.has(stage)) {
      await expect(request).rejects.toThrow('Another tool deploys');
    } else {
      await request.catch(ignoreRefusal);
    }
  }

  #head() {
    return this.world.remote.served('rev-parse', 'main');
  }

  async #describe() {
    const { shop, remote } = this.world;
    const { items } = await shop.client.listTimeline(shop.id, { limit: 40 });
    return [
      JSON.stringify(this.options.setup),
      this.#log.join(', '),
      await remote.served('log', '--reverse', '--format=%h %an: %s'),
      ...items.reverse().map(({ kind, message }) => `${kind}: ${message}`),
    ].join('\n');
  }
}

/** A version may not be verified upstream. */
function ignoreRefusal(error: Error) {
  if (!(error instanceof PromotionRefusedError)) {
    throw error;
  }
}
