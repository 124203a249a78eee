import { Board, Stage } from '@promotions/backstage-plugin-promotions-common';
import { isControlFlow } from '@promotions/backstage-plugin-promotions-common/internal';
import { ADA, CLUSTER, RITA } from '@promotions/testkit/engine';
import { freightId } from '../../planner/versions/freightId';
import { Random } from '../../execution/steps/__testUtils__/random';
import { changeOutside } from './changeOutside';
import { Twin, TwinEngines } from './TwinEngines';

export interface Version {
  id: string;
  origin: string;
  version: string;
}

const PERMISSIONS = {
  stage: () => ({}) as never,
  createFreight: true,
  reject: true,
  refresh: true,
};

/** `unverified` may omit old freight that is not on the board. */
function comparable({ stages, ...board }: Board) {
  const listed = [...board.freight, ...(board.namedFreight ?? [])];
  const isListed = (id: string) => listed.some(item => item.id === id);
  return {
    ...board,
    stages: stages.map(({ unverified = [], ...stage }) => ({
      ...stage,
      unverified: unverified.filter(isListed),
    })),
  };
}

/** Plays the actions of users, workers and senders on both engines. */
export class HistoryPlayer {
  readonly #versions: Version[] = [];
  readonly #id: string;
  #events = 0;

  constructor(
    readonly twins: TwinEngines,
    readonly stages: Stage[],
  ) {
    this.#id = twins.setup.id;
  }

  async create(version: string, origin = 'app'): Promise<Version> {
    const artifacts = [{ kind: 'generic' as const, name: origin, version }];
    await this.#do(`create ${version}`, ({ engine }) =>
      engine.createFreight(this.#id, { origin, artifacts }, ADA),
    );
    const created = { id: freightId(origin, artifacts), origin, version };
    this.#versions.push(created);
    return created;
  }

  /** Requests a promotion, and completes what is running in the stage. */
  async release(item: Version, ...stages: string[]) {
    for (const stage of stages) {
      await this.request(item, stage);
      await this.complete(stage);
    }
  }

  request({ id: freight, version }: Version, stage: string) {
    return this.#do(`request ${version} for ${stage}`, ({ engine }) =>
      engine.createPromotion(this.#id, { stage, freight, request: true }, ADA),
    );
  }

  /** Ends the stage's running promotion, if any, and reports its deployment. */
  async complete(
    stage: string,
    outcome:
      | 'good'
      | 'failed'
      | 'interrupted'
      | 'undeployable'
      | 'unreported' = 'good',
  ) {
    const { store, access } = this.twins.setup;
    const query = { pipelineId: this.#id, stage, limit: 1 };
    const { items } = await store.listPromotions({
      ...query,
      phase: 'Running',
    });
    const [running] = items;
    if (!running) {
      return;
    }
    const work = { kind: 'promotion', id: running.id } as const;
    const lease = await store.claimWork(work, 'worker', access.now(), 60_000);
    const hasFailed = outcome === 'failed' || outcome === 'interrupted';
    await this.#do(`finish ${stage} as ${outcome}`, ({ engine }) =>
      engine.finishPromotion(
        running,
        lease!.fence,
        hasFailed ? 'Failed' : 'Succeeded',
        { desiredState: outcome === 'interrupted' ? 'Changed' : undefined },
      ),
    );
    for (const id of hasFailed || outcome === 'unreported'
      ? []
      : running.freight) {
      const item = this.#versions.find(it => it.id === id)!;
      await this.report(
        item,
        stage,
        outcome === 'good' ? 'Succeeded' : 'Failed',
      );
    }
  }

  async report(
    { version: revision }: Version,
    stage: string,
    phase: 'Succeeded' | 'Failed' = 'Succeeded',
  ) {
    const { reports, access } = this.twins.setup;
    const event = { id: `event-${this.#events++}`, pipeline: this.#id, phase };
    const at = access.now().toISOString();
    await reports.accept(
      { ...event, at, stage, target: stage, revision },
      CLUSTER,
    );
    await this.#do(`report ${revision} in ${stage}`, twin =>
      twin.engine.reconcile(this.#id),
    );
  }

  approve({ id: freight, version }: Version, stage: string) {
    const request = { stage, freight, gate: 'release' };
    return this.#do(`approve ${version} for ${stage}`, ({ engine }) =>
      engine.approve(this.#id, { ...request, decision: 'approve' }, RITA),
    );
  }

  reject({ id: freight, version }: Version) {
    return this.#do(`reject ${version}`, ({ engine }) =>
      engine.rejectFreight(this.#id, { freight, reason: 'CVE' }, RITA),
    );
  }

  health(stage: string, status: string) {
    return this.#do(`health of ${stage}`, ({ engine }) =>
      engine.reportCondition(this.#id, stage, 'Healthy', { status }, ADA),
    );
  }

  changeOutside({ version: value }: Version, stage: string) {
    return this.#do(`outside change to ${value}`, ({ access }) =>
      changeOutside(access, this.#id, { stage, value }),
    );
  }

  resume(stage: string, origin: string) {
    return this.#do(`resume ${stage}`, ({ engine }) =>
      engine.liftHold(this.#id, { stage, origin }, ADA),
    );
  }

  /** Compares two pages of the board, and the decisions for one version. */
  async inspect({ id: freight, version }: Version) {
    await this.twins.compare('board', async ({ engine }) => {
      const read = (freightCursor?: string) =>
        engine.board(
          this.#id,
          { freightLimit: 2, freightCursor },
          PERMISSIONS,
          ADA,
        );
      const first = await read();
      return [first, await read(first.nextFreightCursor)].map(comparable);
    });
    await this.twins.compare(`decisions for ${version}`, ({ engine }) =>
      engine.decisions(this.#id, { freight }, ADA),
    );
  }

  /** Creates a version, moves versions on, and adds one disturbance. */
  async playRound(round: number, origins: string[], random: Random) {
    const origin = random.pick(origins);
    const earlier = this.#versions.filter(it => it.origin === origin);
    const old = earlier.length > 0 ? random.pick(earlier).version : '1.0.0';
    const major = origins.indexOf(origin) * 100;
    const next = `${major + 1}.${round >> 2}.${round}`;
    const fresh = await this.create(
      // Also a duplicate, another spelling of it, and a lower version.
      random.pick([
        next,
        next,
        next,
        next,
        next,
        old,
        `v${old.replace('v', '')}`,
        `${major}.0.${round}`,
      ]),
      origin,
    );
    const names = this.stages
      .filter(it => !isControlFlow(it))
      .map(it => it.name);
    for (const stage of names.slice(0, random.pick([1, 2, 2, 3, 3]))) {
      if (!random.once(5)) {
        await this.approve(fresh, stage);
        await this.request(fresh, stage);
      }
      await this.complete(
        stage,
        random.pick([
          ...Array<'good'>(9).fill('good'),
          'failed',
          'interrupted',
          'undeployable',
          'unreported',
        ] as const),
      );
      // A rollback or a queued promotion may have started.
      await this.complete(stage);
    }

    const item = random.pick(this.#versions);
    const { name: stage } = random.pick(this.stages);
    await random.pick<() => Promise<unknown>>([
      () => this.release(item, stage),
      () => this.release(item, stage),
      () => this.approve(item, stage),
      () => this.approve(item, stage),
      () => this.reject(item),
      () => this.reject(item),
      () => this.report(item, random.pick(names)),
      () => this.changeOutside(item, random.pick(names)),
      () => this.health(stage, random.pick(['True', 'False'])),
      () =>
        this.#do(`clear ${item.version}`, ({ engine }) =>
          engine.clearFreight(this.#id, { stage, freight: item.id }, RITA),
        ),
      () =>
        this.#do(`unreject ${item.version}`, ({ engine }) =>
          engine.liftRejection(this.#id, { freight: item.id }, RITA),
        ),
    ])();
    await this.resume(random.pick(names), origin);
    await this.inspect(random.pick(this.#versions));
  }

  #do(name: string, call: (twin: Twin) => Promise<unknown>) {
    this.twins.setup.advanceSeconds(1);
    return this.twins.compare(name, call);
  }
}
