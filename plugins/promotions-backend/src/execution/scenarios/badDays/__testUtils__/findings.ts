import {
  FindingNotification,
  isProblem,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { boardStages } from '@promotions/testkit/engine';
import { buildRows } from '../../../../fleet/scope/rounds';
import { NO_ENVIRONMENTS } from '../../../../outbound/environments/Environments';
import type { Simulation } from './Simulation';
import { MAX_REPORT_DELAY, POLL_INTERVAL, RESPONSE_TIME, Site } from './world';

const DOWN = ['unhealthy', 'unhealthyRollout', 'notHealthyYet'];

/**
 * A target that is down has a problem finding, of which the last stage
 * notifies. The fleet leads with the same finding as the board.
 */
export async function checkFindings(simulation: Simulation) {
  const { backend, referee, sites, now } = simulation;
  const [{ listed }] = await buildRows(backend.access, [backend.id], {
    environments: NO_ENVIRONMENTS,
    freezes: [],
  });
  const row = listed!.pipeline;
  for (const { name, findings = [] } of await boardStages(backend)) {
    const site = simulation.site(name);
    const [inFleet] = row.stages.find(it => it.name === name)!.findings!;
    referee.expect(
      inFleet.kind === findings[0].kind,
      site,
      `the fleet leads with ${inFleet.kind}, the board with ${findings[0].kind}.`,
    );
    const failingSince = Math.min(
      ...site.targets.flatMap(
        it => it.unhealthySince(it.running?.version ?? 0) ?? [],
      ),
    );
    // The first poll after a deployment can be attributed to the previous version.
    const delay =
      simulation.setup.monitoring === 'polled'
        ? POLL_INTERVAL + MAX_REPORT_DELAY
        : 0;
    if (!site.released || now - failingSince < delay) {
      continue;
    }
    simulation.note('down', name);
    referee.expect(
      findings.some(it => DOWN.includes(it.kind) && isProblem(it)),
      site,
      `is down, but has only ${findings.map(it => it.kind)}.`,
    );
    referee.expect(
      site !== sites.at(-1) ||
        now - failingSince < RESPONSE_TIME ||
        (site.outageNotifiedAt ?? 0) >= lastSeenHealthy(site),
      site,
      'is down, and nobody was notified.',
    );
  }
}

/** A notification has the sentence and the action that the board has right now. */
export async function checkNotified(
  simulation: Simulation,
  notifications: FindingNotification[],
) {
  for (const { stage, finding, details } of notifications) {
    const site = simulation.site(stage);
    const shown = (await boardStages(simulation.backend))
      .find(({ name }) => name === stage)
      ?.findings?.find(({ summary }) => summary === finding.summary);
    simulation.note('notified', `${stage} ${finding.summary}`);
    simulation.referee.expect(
      shown !== undefined &&
        shown.actions[0]?.text === finding.actions[0]?.text,
      site,
      `the notification of ${finding.kind} differs from the board.`,
    );
    if ([finding, ...details].some(({ kind }) => DOWN.includes(kind))) {
      site.outageNotifiedAt = simulation.now;
    }
  }
}

/** The last time at which the latest samples of all targets were `True`. */
function lastSeenHealthy({ targets }: Site): number {
  const isHealthyAt = (time: number) =>
    targets.every(
      ({ samples }) => samples.findLast(it => it.at <= time)?.status === 'True',
    );
  const times = targets.flatMap(({ samples }) => samples.map(({ at }) => at));
  return Math.max(1, ...times.filter(isHealthyAt));
}
