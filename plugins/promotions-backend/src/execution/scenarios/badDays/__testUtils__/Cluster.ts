import { mockServices } from '@backstage/backend-test-utils';
import { conditionVersion } from '@promotions/backstage-plugin-promotions-common/engine';
import { CLUSTER } from '@promotions/testkit/engine';
import { writeResult } from '../../../../integrations/probes/writeResult';
import type { Simulation } from './Simulation';
import {
  Commit,
  MAX_REPORT_DELAY,
  POLL_INTERVAL,
  Sample,
  SECOND,
  Site,
  Target,
} from './world';

const MONITOR = { ref: 'plugin:monitoring', kind: 'service' } as const;
const logger = mockServices.logger.mock();

/** A simulated GitOps controller and health monitor, which report with delays. */
export class Cluster {
  #events = 0;

  constructor(private readonly simulation: Simulation) {}

  /** Applies the desired state after a delay, or once a pause has ended. */
  syncSoon(site: Site, target: Target) {
    const { simulation } = this;
    const delay = SECOND + simulation.random.below(12 * SECOND);
    const at = Math.max(simulation.now, target.pausedUntil) + delay;
    simulation.schedule(at, async () => {
      const commit = site.desired;
      if (simulation.now < target.pausedUntil) {
        this.syncSoon(site, target);
      } else if (commit && commit !== target.attempted) {
        await this.apply(site, target, commit);
      }
    });
  }

  /** A sync that fails applies nothing, like a failed migration hook. */
  async apply(site: Site, target: Target, commit: Commit) {
    const fails = site.defects.get(commit.version) === 'failsToSync';
    target.attempted = commit;
    target.syncFailedAt = undefined;
    if (!fails) {
      target.running = commit;
    }
    this.report(site, target, commit, fails ? 'Failed' : 'Succeeded');
    await this.pushHealth(site, target);
  }

  report(
    site: Site,
    target: Target,
    commit: Commit,
    phase: 'Succeeded' | 'Failed',
  ) {
    const { simulation } = this;
    const at = new Date(simulation.now).toISOString();
    target.reportsUntil = Math.max(
      target.reportsUntil + 1,
      simulation.now + simulation.random.below(MAX_REPORT_DELAY),
    );
    simulation.schedule(target.reportsUntil, async () => {
      const { engine, id: pipeline } = simulation.backend;
      const place = { stage: site.name, target: target.name };
      if (phase === 'Succeeded') {
        target.reported = commit.version;
      } else if (commit === target.attempted) {
        target.syncFailedAt = simulation.now;
      }
      simulation.note(
        `sync${phase}`,
        `${site.name}/${target.name} v${commit.version}`,
      );
      const id = `event-${++this.#events}`;
      await simulation.backend.reports.accept(
        { ...place, id, at, pipeline, phase, revision: commit.hash },
        CLUSTER,
      );
      await engine.reconcile(pipeline);
      this.repeatHealthSoon(site, target);
    });
  }

  /** Verification waits for a result that is newer than the deployment. */
  repeatHealthSoon(site: Site, target: Target) {
    this.simulation.schedule(this.simulation.now + SECOND, () =>
      this.pushHealth(site, target, { evenIfUnchanged: true }),
    );
  }

  async pushHealth(
    site: Site,
    target: Target,
    { evenIfUnchanged = false } = {},
  ) {
    const { simulation } = this;
    const { monitoring } = simulation.setup;
    const sample = site.sample(target, simulation.now);
    if (!sample || monitoring === 'polled') {
      return;
    }
    if (this.#record(site, target, sample) || evenIfUnchanged) {
      const { engine, id } = simulation.backend;
      const freight =
        monitoring === 'labeled' ? simulation.idOf(sample.version) : undefined;
      await engine.reportCondition(
        id,
        site.name,
        'Healthy',
        { status: sample.status, target: target.name, freight },
        MONITOR,
      );
    }
  }

  /** Stores results as the watcher does, whose timers need real time. */
  async poll() {
    const { simulation } = this;
    const { access, id: pipelineId } = simulation.backend;
    simulation.schedule(simulation.now + POLL_INTERVAL, () => this.poll());
    for (const stage of simulation.pipeline.stages) {
      const site = simulation.site(stage.name);
      for (const [position, watch] of stage.conditions.entries()) {
        const target = site.targets[position];
        const sample = site.sample(target, simulation.now);
        const state = sample && (await access.store.readWatched(pipelineId));
        if (!sample || !state) {
          continue;
        }
        this.#record(site, target, sample);
        const freight = conditionVersion(state, stage, {
          watch,
          byStep: false,
        });
        const at = new Date(sample.at).toISOString();
        await writeResult(
          { access, logger, forgetInput: () => {} },
          { pipelineId, stage: stage.name, watch, askedBy: 'probe' },
          freight,
          () => ({
            type: watch.type,
            stage: stage.name,
            target: target.name,
            freight,
            status: sample.status,
            source: 'probe:monitor',
            observedAt: at,
            lastTransitionAt: at,
          }),
        );
      }
    }
  }

  /** @returns whether the sample differs from the previous one */
  #record(site: Site, target: Target, sample: Sample): boolean {
    const { status = 'True', version } = target.samples.at(-1) ?? {};
    target.samples.push(sample);
    if (status !== sample.status) {
      this.simulation.note(
        `health${sample.status}`,
        `${site.name}/${target.name} v${sample.version}`,
      );
    }
    return status !== sample.status || version !== sample.version;
  }
}
