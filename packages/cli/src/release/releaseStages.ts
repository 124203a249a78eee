import { Session, versionSummary } from '../commands/session';
import { ReleaseOptions } from './ReleaseOptions';
import { StageRelease } from './StageRelease';

export type StageToRelease = Pick<ReleaseOptions, 'stage' | 'mode'>;

/** Parses comma-separated stages to promote to. */
export function promotionTargets(stages: string): StageToRelease[] {
  return stages
    .split(',')
    .map(name => ({ stage: name.trim(), mode: 'promote' }));
}

/** Releases to one stage after another, and returns the last message. */
export async function releaseStages(
  session: Session,
  targets: StageToRelease[],
  options: Omit<ReleaseOptions, keyof StageToRelease>,
): Promise<string> {
  const stages: StageRelease['summary'][] = [];
  Object.assign(session.result, versionSummary(options.members[0]), { stages });
  let message = '';
  for (const [index, target] of targets.entries()) {
    const isIntermediate = index < targets.length - 1;
    const release = new StageRelease(session, {
      ...options,
      ...target,
      isIntermediate,
    });
    stages.push(release.summary);
    message = await release.run();
    if (isIntermediate) {
      session.progress.note(message);
    }
  }
  return message;
}
