import {
  StepContext,
  StepResult,
  StepRunner,
} from '@promotions/backstage-plugin-promotions-node';
import { createHash } from 'node:crypto';
import { runnerOf } from '../../../worker/__testUtils__/work';
import type { Simulation } from './Simulation';
import { Defect, SECOND, Site } from './world';

/** The time that each step takes, in which people can abort it. */
const STEP_DURATION = 6 * SECOND;

/** Simulated steps that change the world instead of a repository. */
export function simulatedSteps(simulation: Simulation): StepRunner[] {
  const subjectOf = ({ stage, freight }: StepContext<unknown>) => ({
    site: simulation.site(stage.name),
    version: simulation.versionOf(freight[0].id),
  });

  const failsOn =
    (defect: Defect, hang?: Defect) =>
    (context: StepContext<unknown>): StepResult => {
      if (simulation.now < Date.parse(context.startedAt) + STEP_DURATION) {
        return { status: 'Running', retryAfterMs: STEP_DURATION };
      }
      const { site, version: promoted } = subjectOf(context);
      if (hang && site.defects.get(promoted) === hang) {
        return { status: 'Running', retryAfterMs: 60 * SECOND };
      }
      const isTest = defect === 'failsVerification';
      const version = isTest ? testedVersion(site, promoted) : promoted;
      if (site.defects.get(version) !== defect) {
        return { status: 'Succeeded' };
      }
      // Promoting the released version again says nothing about that version.
      if (
        isTest ||
        (defect === 'failsAfterPush' && version !== site.released)
      ) {
        site.failedAt.set(version, simulation.now);
      }
      simulation.note(defect, `${site.name} v${version}`);
      return { status: 'Failed', terminal: true };
    };

  const push = (context: StepContext<unknown>): StepResult => {
    const { site, version } = subjectOf(context);
    const unchanged = site.desired?.version === version;
    if (!unchanged) {
      const hash = createHash('sha1')
        .update(`${site.name} ${site.commits.length}`)
        .digest('hex');
      site.commits.push({ hash, version, at: simulation.now });
      simulation.note('push', `${site.name} v${version}`);
      site.targets.forEach(target => simulation.cluster.syncSoon(site, target));
    }
    simulation.referee.pushed(site, context.promotion!, !unchanged);
    const revision = site.desired!.hash;
    const repository = 'https://git.example.com/deployments.git';
    return {
      status: 'Succeeded',
      left: [{ revision, repository, branch: site.name, unchanged }],
    };
  };

  return [
    runnerOf('render', failsOn('failsBeforePush'), { pure: true }),
    runnerOf('push', push),
    runnerOf('announce', failsOn('failsAfterPush', 'hangsAfterPush')),
    runnerOf('smoke-test', failsOn('failsVerification', 'hangsInVerification')),
  ];
}

/** A test reaches what is deployed, which need not be the promoted version. */
function testedVersion({ targets }: Site, promoted: number): number {
  const deployed = targets.flatMap(({ reported }) => reported ?? []);
  return deployed.includes(promoted) ? promoted : deployed[0];
}
