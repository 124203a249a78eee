import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/engine';
import type { Simulation } from './Simulation';
import {
  GRACE_PERIOD,
  MAX_REPORT_DELAY,
  RESPONSE_TIME,
  SECOND,
  Site,
} from './world';

/** The engine learns late which version runs, so it can be off by this much. */
const TOLERANCE = MAX_REPORT_DELAY + SECOND;

/**
 * Judges what the engine writes against the ground truth. It uses none of the
 * engine's own rules.
 *
 * - A stage is rolled back only if a user requested it, or its version was bad
 *   for the grace period.
 * - One incident causes at most one automatic rollback, which has evidence.
 * - A version is verified only while enough targets are known to run it.
 * - A policy does not promote a version that was rolled back.
 * - A lasting failure ends in a rollback or a refusal.
 * - No stage stays unsettled in silence: see `checkNoSilence`.
 * - A target that is down is shown and notified, and all surfaces agree: see
 *   `checkFindings` and `checkNotified`.
 * - A stage may return to a version that it has verified: see `checkWayBack`.
 */
export class Referee {
  /** The last known state of every promotion. */
  readonly promotions = new Map<string, Promotion>();
  /** The stage of the first violation. */
  culprit?: Site;
  #violation?: string;
  /** Per promotion, the versions that its requester knew it would replace. */
  readonly #knownAtRequest = new Map<string, number[]>();
  /** Per stage, the versions that were rolled back and not verified again. */
  readonly #rolledBack = new Map<string, Set<number>>();
  /** Stages that had an automatic rollback and no release since. */
  readonly #inIncident = new Set<Site>();
  /** Stages with a rollback or a refusal since their desired state changed. */
  readonly #answered = new Set<Site>();
  readonly #lastPromotionAt = new Map<Site, number>();

  constructor(private readonly simulation: Simulation) {}

  /** Violations are found inside engine callbacks, which must not throw. */
  assertNoViolation() {
    if (this.#violation) {
      throw new Error(this.#violation);
    }
  }

  expect(holds: boolean, site: Site, violation: string) {
    if (!holds && !this.#violation) {
      this.#violation = `${site.name}: ${violation}`;
      this.culprit = site;
    }
  }

  open(site: Site): Promotion[] {
    return [...this.promotions.values()].filter(
      ({ stage, finishedAt }) => stage === site.name && !finishedAt,
    );
  }

  wasRolledBack(version: number): boolean {
    return [...this.#rolledBack.values()].some(set => set.has(version));
  }

  pushed(site: Site, promotion: Promotion, hasChanged: boolean) {
    if (!isAutomaticRollback(promotion)) {
      this.#inIncident.delete(site);
    }
    if (hasChanged) {
      this.#answered.delete(site);
    }
  }

  observe({ promotions, appended, freight }: PipelineSnapshot) {
    const { simulation } = this;
    // The policy can promote new freight in the write that creates it.
    const added = freight.filter(({ id }) => !simulation.freight.includes(id));
    simulation.freight.push(...added.map(({ id }) => id));
    const isEnded = ({ finishedAt }: Promotion) => Number(!!finishedAt);
    [...promotions]
      .sort((a, b) => isEnded(b) - isEnded(a))
      .forEach(promotion => this.#observePromotion(promotion));
    for (const entry of appended?.timeline ?? []) {
      const site = simulation.site(entry.stage ?? '');
      if (entry.kind === 'stage.verified') {
        this.#checkVerified(site, simulation.versionOf(entry.freight!));
      } else if (entry.kind === 'rollback.refused') {
        simulation.note('refused', `${site.name} ${entry.message}`);
        this.#answered.add(site);
      }
    }
  }

  /** A lasting failure of the desired version ends in a rollback or a refusal. */
  checkLiveness() {
    const { now, sites } = this.simulation;
    for (const site of sites) {
      const { desired, targets, released } = site;
      const quietSince = this.#lastPromotionAt.get(site) ?? now;
      if (!desired || !released || now - quietSince < RESPONSE_TIME) {
        continue;
      }
      const isOld = (at?: number) =>
        at !== undefined && now - at > RESPONSE_TIME;
      const { version } = desired;
      const unsynced = targets.filter(
        target => target.attempted === desired && isOld(target.syncFailedAt),
      );
      const isFailing =
        isOld(site.failedAt.get(version)) ||
        (version === released &&
          targets.length - unsynced.length < site.requiredTargets) ||
        targets.some(target => isOld(target.unhealthySince(version)));
      this.expect(
        !isFailing || this.#answered.has(site) || this.open(site).length > 0,
        site,
        `v${version} keeps failing, with neither a rollback nor a refusal.`,
      );
    }
  }

  #observePromotion(promotion: Promotion) {
    const { simulation } = this;
    const before = this.promotions.get(promotion.id);
    if (before?.phase === promotion.phase) {
      return;
    }
    const site = simulation.site(promotion.stage);
    const version = this.#versionOf(promotion);
    if (!before) {
      const arriving = this.open(site)
        .filter(({ phase }) => phase === 'Running')
        .map(other => this.#versionOf(other));
      this.#knownAtRequest.set(promotion.id, [site.released ?? 0, ...arriving]);
    }
    this.promotions.set(promotion.id, promotion);
    this.#lastPromotionAt.set(site, simulation.now);
    const { phase, trigger, message = '' } = promotion;
    const actor = isAutomaticRollback(promotion) ? 'rollback' : trigger;
    simulation.note(`${actor}${phase}`, `${site.name} v${version} ${message}`);
    if (message.startsWith('Superseded')) {
      simulation.note('superseded');
    }
    if (phase === 'Succeeded') {
      if (site.released !== version) {
        site.failedAt.delete(version);
      }
      site.released = version;
      site.targets.forEach(t => simulation.cluster.repeatHealthSoon(site, t));
    } else if (phase === 'Running') {
      this.#checkStart(site, promotion, version);
    }
  }

  #checkStart(site: Site, promotion: Promotion, version: number) {
    const { released = 0 } = site;
    if (isAutomaticRollback(promotion)) {
      this.#checkRollback(site, promotion, version);
    } else if (promotion.trigger === 'policy') {
      this.expect(
        version >= released,
        site,
        `a policy goes back from v${released} to v${version}.`,
      );
      this.expect(
        !this.wasRolledBack(version),
        site,
        `a policy promotes v${version}, which was rolled back.`,
      );
    } else if (version < released) {
      this.simulation.note('manualRollback');
      this.expect(
        this.#knownAtRequest.get(promotion.id)!.includes(released),
        site,
        `an old request for v${version} replaces v${released}.`,
      );
      // A downgrade to a version that the stage never had is no rollback.
      if (site.commits.some(commit => commit.version === version)) {
        this.#markRolledBack(site, released);
      }
    }
  }

  #checkRollback(site: Site, promotion: Promotion, version: number) {
    const { simulation } = this;
    const { evidence } = promotion.rollback ?? {};
    simulation.note(`cause:${evidence?.cause}`, site.name);
    this.expect(!!evidence?.message, site, 'a rollback has no evidence.');
    this.expect(
      !this.#inIncident.has(site),
      site,
      'one incident causes a second rollback.',
    );
    this.#inIncident.add(site);
    this.#answered.add(site);
    const { released = 0, desired, targets } = site;
    const replaced = [released, desired?.version ?? 0].filter(v => v > version);
    // Removing a version whose promotion did not succeed needs less evidence.
    const mayRestore = (newer: number) =>
      targets.every(({ reported }) => reported !== newer) ||
      targets.some(({ samples }) => samples.at(-1)?.status === 'False');
    for (const newer of replaced) {
      this.expect(
        this.#isShownBad(site, newer) ||
          (newer !== released && mayRestore(newer)),
        site,
        `v${newer} is rolled back to v${version}, but was not shown to be bad.`,
      );
      this.#markRolledBack(site, newer);
    }
    if (version === released) {
      simulation.note('restore');
    }
  }

  #isShownBad(site: Site, version: number): boolean {
    const { now } = this.simulation;
    const duration = GRACE_PERIOD - TOLERANCE;
    const hasLasted = (since = now) => now - since >= duration;
    return (
      hasLasted(site.failedAt.get(version)) ||
      site.targets.some(
        target =>
          target.wasUnhealthyFor(version, duration, now) ||
          (target.attempted?.version === version &&
            hasLasted(target.syncFailedAt)),
      )
    );
  }

  #checkVerified(site: Site, version: number) {
    this.simulation.note('verified', `${site.name} v${version}`);
    const running = site.targets.filter(({ reported }) => reported === version);
    this.expect(
      running.length >= site.requiredTargets,
      site,
      `v${version} is verified, but runs on ${running.length} targets.`,
    );
    site.verified.add(version);
    this.#rolledBack.get(site.name)?.delete(version);
  }

  #markRolledBack({ name }: Site, version: number) {
    const versions = this.#rolledBack.get(name) ?? new Set();
    this.#rolledBack.set(name, versions.add(version));
  }

  #versionOf({ freight }: Promotion): number {
    return this.simulation.versionOf(freight[0]);
  }
}

function isAutomaticRollback({ requestedBy }: Promotion): boolean {
  return requestedBy === 'policy:safe';
}
