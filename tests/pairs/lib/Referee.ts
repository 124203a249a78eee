import { Finding } from '@promotions/backstage-plugin-promotions-common';
import { isProblem } from '@promotions/backstage-plugin-promotions-common/internal';
import { MINUTE } from './Backend';
import { adviceName, followAdvice } from './followAdvice';
import { Surfaces } from './Surfaces';
import { DOWN, isRollingOut, problemsOf } from './truth';
import { Notification, World } from './World';

const ALERT_DELAY_MS = 5 * MINUTE;
const MAX_ACTIONS = 8;

/** Compares what the product says about a stage with the ground truth. */
export class Referee {
  /** The situations in which each violation occurred. */
  readonly violations = new Map<string, string[]>();
  /** Slow checks run once for situations that look the same. */
  readonly #checked = new Set<string>();
  #situation = '';

  constructor(private readonly surfaces: Surfaces) {}

  /** Plays one more part of a situation, and checks its notifications. */
  async play(world: World, situation: string, play: () => Promise<unknown>) {
    this.#situation = situation;
    world.onNotified = sent => this.#checkNotified(world, sent);
    await world.backend.withSystemClock(play);
    return this.#check(world);
  }

  /** Follows the first action until none is left. No action may come twice. */
  async checkAdvice(world: World, findings: Finding[]) {
    const followed: string[] = [];
    let all = findings;
    for (;;) {
      const [first] = all;
      const advice = adviceName(world, first);
      this.expect(!followed.includes(advice!), `leads back to ${advice}`);
      this.expect(
        advice !== undefined || !isProblem(first),
        `${first.kind} has no action`,
      );
      this.expect(followed.length < MAX_ACTIONS, 'the advice does not end');
      const { faults, obstacles } = world.truth;
      if (
        !advice ||
        followed.includes(advice) ||
        followed.length >= MAX_ACTIONS ||
        !this.#isNew([shapeOf(all), faults, Object.values(obstacles)])
      ) {
        return;
      }
      followed.push(advice);
      try {
        all = await this.play(world, `${this.#situation} > ${advice}`, () =>
          followAdvice(world, first),
        );
      } catch (error) {
        this.expect(false, `${advice} is refused\n${error}`);
        return;
      }
    }
  }

  /** @param violation - only its first line identifies it */
  expect(holds: boolean, violation: string) {
    if (!holds) {
      const [name, ...details] = violation.split('\n');
      const all = this.violations.get(name) ?? [];
      all.push([this.#situation, ...details].join('\n'));
      this.violations.set(name, all);
    }
  }

  async #check(world: World): Promise<Finding[]> {
    const board = await world.backend.board();
    const findings = board.stages[0].findings!;
    const [first] = findings;
    const kinds = findings.map(({ kind }) => kind);
    for (const [name, shownAs] of Object.entries(problemsOf(world.truth))) {
      const finding = findings.find(it => shownAs.some(k => k === it.kind));
      this.expect(finding !== undefined, `${name} is missing\n${kinds}`);
      this.expect(
        !DOWN.includes(shownAs[0]) ||
          [finding ?? first, first].every(it => isProblem(it)),
        `${name} is not shown as a problem\n${kinds}`,
      );
    }
    this.#checkOutage(world);
    const [inFleet] = (await world.backend.fleetStage()).findings!;
    this.expect(
      inFleet.kind === first.kind && inFleet.tone === first.tone,
      `the fleet does not lead with ${first.kind}\n${inFleet.kind}`,
    );
    if (this.#isNew([shapeOf(findings), board.stages[0].suggestion?.verdict])) {
      const differences = await this.surfaces.differences(board, first);
      differences.forEach(it => this.expect(false, it));
    }
    return findings;
  }

  /** An outage is notified once, and once more for each release that it outlasts. */
  #checkOutage({ truth, notifications, backend }: World) {
    const { downSince, releases, backendStartedAt } = truth;
    const isShown = Object.values(problemsOf(truth)).some(([kind]) =>
      DOWN.includes(kind),
    );
    if (downSince === undefined || !isShown) {
      return;
    }
    const dueAt = Math.max(downSince, backendStartedAt) + ALERT_DELAY_MS;
    const during = releases.filter(({ to = Infinity }) => to >= downSince);
    // A release that waits for its pull request has changed nothing.
    const isDuringRelease =
      isRollingOut(truth) &&
      during.some(({ from, to }) => from <= downSince && to === undefined);
    const sent = notifications.filter(
      ({ at, finding, details }) =>
        at >= downSince &&
        [finding, ...details].some(it => DOWN.includes(it.kind)),
    );
    const isFinal = backend.snapshot.pipeline.stages.length === 1;
    const kinds = sent.map(({ finding }) => finding.kind);
    this.expect(
      sent.length > 0 ||
        backend.now < dueAt + MINUTE / 2 ||
        !(isFinal || isDuringRelease),
      'nobody was notified of the outage',
    );
    this.expect(
      sent.length <= 1 + during.length,
      `the outage was notified again\n${kinds}`,
    );
  }

  async #checkNotified(world: World, sent: Notification[]) {
    const { stages } = await world.backend.board();
    for (const notification of sent) {
      const { stage, finding } = notification;
      const shown = stages
        .find(({ name }) => name === stage)!
        .findings!.find(it => it.summary === finding.summary);
      this.expect(
        shown !== undefined &&
          shown.actions[0]?.text === finding.actions[0]?.text,
        `the notification of ${finding.kind} differs from the board`,
      );
      this.expect(
        !world.notifications.some(
          it =>
            it !== notification &&
            it.finding.summary === finding.summary &&
            it.finding.promotionId === finding.promotionId &&
            it.finding.since === finding.since,
        ),
        `${finding.kind} was notified twice`,
      );
    }
  }

  #isNew(shape: unknown): boolean {
    // Situations that differ only in their versions look the same.
    const key = JSON.stringify(shape).replace(/\d+/g, '');
    return !this.#checked.has(key) && Boolean(this.#checked.add(key));
  }
}

/** The findings without their IDs and times. */
export function shapeOf(findings: Finding[]): string[] {
  return findings.map(({ summary, tone, needs, detailOf = '', actions }) =>
    [summary, tone, needs, detailOf, ...actions.map(it => it.text)].join('|'),
  );
}
