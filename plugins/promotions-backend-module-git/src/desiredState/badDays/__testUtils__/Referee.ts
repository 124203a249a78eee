/* eslint-disable jest/no-standalone-expect -- tests call these methods */
import {
  Promotion,
  HeldVersions,
} from '@promotions/backstage-plugin-promotions-common';
import { fileOf, StageName, STAGES, tagIn, World } from './World';

interface PromotionCommit {
  hash: string;
  changedTag: boolean;
  /** Whether the backend has a record of its fields. An upgrade removes those. */
  isRecorded: boolean;
}

/** The changes known to the backend. Restoring a backup resets them. */
export interface Ledger {
  /** The tag that a promotion wrote last. */
  written: Partial<Record<StageName, string>>;
  /** The commits of promotions, oldest first. */
  commits: Record<StageName, PromotionCommit[]>;
  /** The tag that git had when a person resumed automation. */
  accepted: Partial<Record<StageName, string>>;
  /** The last commit that the target reported as deployed. */
  deployed: Partial<Record<StageName, string>>;
  /** The tags that the target of each external stage has deployed since it became external. */
  sightings: Partial<Record<StageName, string[]>>;
  /** The tags that another tool has rolled back in staging, and not deployed again. */
  rolledBack: Set<string>;
  /** IDs of promotions, and verifications, that have been judged. */
  judged: Set<string>;
}

const OUTSIDE_FINDINGS = [
  'allPaused',
  'changedOutside',
  'changeIneffective',
  'drifted',
  'paused',
  'unknownPromotion',
];
const OUTSIDE_NOTIFICATIONS = ['changed-outside', 'drift'];

/** Orders the tags of a day, which differ in their major version. */
const rank = (tag: string) => parseInt(tag, 10);

function tagOf(
  held: HeldVersions | undefined,
  all: Array<{ id: string; tag: string }>,
) {
  const known = all.find(({ id }) => id === held?.freight[0]);
  return known?.tag ?? held?.value?.replace('acme/shop:', '');
}

/**
 * Checks the invariants. It reads git itself, and never the backend's records
 * of version fields or desired states.
 */
export class Referee {
  ledger: Ledger = {
    written: {},
    commits: { staging: [], prod: [] },
    accepted: {},
    deployed: {},
    sightings: {},
    rolledBack: new Set(),
    judged: new Set(),
  };

  readonly #tags = new Map<string, string>();

  constructor(
    private readonly world: World,
    private readonly count: (situation: string) => void,
  ) {}

  /** @param revision - a commit, whose tag is cached. Defaults to the head. */
  async tagAt(stage: StageName, revision?: string): Promise<string> {
    const key = `${stage} ${revision}`;
    const tag =
      (revision && this.#tags.get(key)) ??
      tagIn(await this.world.remote.file(fileOf(stage), revision));
    this.#tags.set(key, tag);
    return tag;
  }

  /** Judges what has happened since the last call. The backend must be idle. */
  async check(): Promise<void> {
    const { client, id } = this.world.shop;
    const freight = await this.#freight();
    const { items } = await client.listPromotions(id, { limit: 100 });
    for (const promotion of items.reverse()) {
      if (this.#isNew(promotion.id)) {
        const { tag } = freight.find(it => it.id === promotion.freight[0])!;
        await this.#checkPromotion(promotion, tag);
      }
    }
    for (const { tag, status } of freight) {
      for (const stage of STAGES.filter(name => status.verifiedIn[name])) {
        const { verifiedAt } = status.verifiedIn[stage];
        if (this.#isNew(`${stage} ${tag} ${verifiedAt}`)) {
          await this.#checkDeployed(stage, tag);
          this.count('verified');
        }
      }
    }
    for (const { name, targets, serving } of (await client.getBoard(id))
      .stages) {
      const [{ state }] = targets;
      if (state?.phase === 'Succeeded') {
        await this.#checkDeployed(
          name as StageName,
          tagOf(serving?.facts[0].given, freight),
        );
      }
    }
    for (const stage of this.world.external) {
      await this.#checkExternal(stage, freight);
    }
  }

  /** Records that a target has deployed a commit. Call it before reporting that. */
  async recordDeployment(stage: StageName, commit: string): Promise<void> {
    const { deployed, sightings, rolledBack } = this.ledger;
    const tag = await this.tagAt(stage, commit);
    const earlier = sightings[stage] ?? [];
    const left = earlier.at(-1);
    deployed[stage] = commit;
    if (stage === 'staging') {
      rolledBack.delete(tag);
      const known = (await this.#freight()).map(it => it.tag);
      if (
        left &&
        [left, tag].every(it => known.includes(it)) &&
        earlier.includes(tag) &&
        rank(tag) < rank(left)
      ) {
        rolledBack.add(left);
        this.count('rolledBackExternally');
      }
    }
    sightings[stage]?.push(tag);
  }

  /** After a poll, the backend shows the tag that git has. */
  async checkDesired(): Promise<void> {
    const freight = await this.#freight();
    for (const stage of STAGES) {
      const { serving } = await this.world.shop.stage(stage);
      const shown = tagOf(serving?.facts[0].inGit, freight);
      await this.#expectShown(stage, shown, await this.tagAt(stage));
    }
  }

  /** All state that an edit of something other than a tag must leave alone. */
  async state() {
    const { shop } = this.world;
    const { stages, freight } = await shop.client.getBoard(shop.id);
    return {
      freight: freight.map(({ status }) => status),
      outsideChanges: await shop.outsideChanges(),
      stages: stages.map(stage => ({
        current: stage.current,
        holds: stage.holds,
        run: stage.run?.state,
        lastPromotion: stage.lastPromotion?.id,
        change: stage.desired?.[0].change,
        facts: stage.serving?.facts.map(it => [
          it.promoted,
          it.inGit,
          it.given,
        ]),
        drift: stage.targets[0].state?.drift,
      })),
    };
  }

  /** An external stage has the version that its target runs, and no change there is an alarm. */
  async #checkExternal(
    name: StageName,
    freight: Array<{ id: string; tag: string }>,
  ) {
    await this.world.drainOutbox();
    const stage = await this.world.shop.stage(name);
    const { holds, findings = [], targets, current } = stage;
    const alarms = await this.world.listAlarms(name);
    expect({
      name,
      holds,
      findings: findings.filter(it => OUTSIDE_FINDINGS.includes(it.kind)),
      alarms: alarms.filter(it => OUTSIDE_NOTIFICATIONS.includes(it)),
    }).toEqual({ name, holds: [], findings: [], alarms: [] });
    const tag = this.ledger.sightings[name]?.at(-1);
    if (tag && targets[0].state?.phase === 'Succeeded') {
      const shown = freight.filter(it =>
        current.some(of => of.freight === it.id),
      );
      expect({ name, shown }).toEqual({
        name,
        shown: freight.filter(it => it.tag === tag),
      });
      this.count('deployedExternally');
    }
  }

  /** Nothing is verified, or shown as running, that the target's commit lacks. */
  async #checkDeployed(stage: StageName, tag: string | undefined) {
    const commit = this.ledger.deployed[stage];
    const deployed = commit && (await this.tagAt(stage, commit));
    await this.#expectShown(stage, tag, deployed);
  }

  /** Without a known field, the backend can only compare whole files. */
  async #expectShown(stage: StageName, shown?: string, actual?: string) {
    if (shown !== 'other contents' || (await this.#isFieldKnown(stage))) {
      expect({ stage, tag: shown }).toEqual({ stage, tag: actual });
    }
  }

  /**
   * Whether the steps name the tag's field, or a promotion has revealed it by
   * changing the tag. Without a record, that commit must still be on the branch.
   */
  async #isFieldKnown(stage: StageName): Promise<boolean> {
    const { setup, remote } = this.world;
    const branch = await remote.served('rev-list', 'main');
    return (
      !setup.rendered ||
      this.ledger.commits[stage].some(
        it => it.changedTag && (it.isRecorded || branch.includes(it.hash)),
      )
    );
  }

  async #checkPromotion(promotion: Promotion, tag: string) {
    const { id, phase, trigger, rollback } = promotion;
    const stage = promotion.stage as StageName;
    const { written, commits, accepted, rolledBack } = this.ledger;
    expect([...this.world.external]).not.toContain(stage);
    if (stage === 'prod' && trigger === 'policy' && !rollback) {
      expect([...rolledBack]).not.toContain(tag);
    }
    const commit = await this.world.remote.served(
      'log',
      '--format=%H',
      `--grep=^Promotion: ${id}$`,
      'main',
    );
    this.count(`${trigger}${rollback ? 'Rollback' : ''}${phase}`);
    if (commit && trigger === 'policy' && written[stage]) {
      // No policy changes a tag that a person changed.
      const replaced = await this.tagAt(stage, `${commit}^`);
      expect([written[stage], accepted[stage]]).toContain(replaced);
      if (replaced !== written[stage]) {
        this.count('overwrittenAfterResume');
      }
      // No policy ships a version that a person took out upstream.
      if (stage === 'prod' && !rollback && written.staging === tag) {
        const upstream = await this.tagAt('staging', commit);
        expect(rank(upstream)).toBeGreaterThanOrEqual(rank(tag));
      }
    }
    if (commit) {
      const changedTag = (await this.tagAt(stage, `${commit}^`)) !== tag;
      commits[stage].push({ hash: commit, changedTag, isRecorded: true });
    }
    if (commit || phase === 'Succeeded') {
      written[stage] = tag;
      accepted[stage] = undefined;
    }
  }

  #isNew(key: string): boolean {
    const { judged } = this.ledger;
    return !judged.has(key) && Boolean(judged.add(key));
  }

  async #freight() {
    const { client, id } = this.world.shop;
    const { items } = await client.listFreight(id, { limit: 100 });
    return items.map(({ artifacts: [image], ...freight }) => ({
      ...freight,
      tag: image.kind === 'image' ? image.tag! : '',
    }));
  }
}
