import { withDesiredState } from '../../planner/pass/state/desiredStates';
import { changePipeline } from '../changePipeline';
import { PipelineAccess } from '../PipelineAccess';

/** Stores the observation of a commit that replaced a stage's version in git. */
export function changeOutside(
  access: PipelineAccess,
  pipelineId: string,
  options: {
    stage: string;
    target?: string;
    value: string;
    /** The known freight that has the value. */
    freight?: string[];
    author?: string;
    /** Defaults to now. */
    committedAt?: string;
    /** Defaults to the current freight. */
    replaced?: string[];
  },
): Promise<void> {
  const { stage: name, target, value, author = 'Sam' } = options;
  return changePipeline(access, pipelineId, (snapshot, now) => {
    const stage = snapshot.pipeline.stages.find(it => it.name === name)!;
    const commit = {
      commit: '4e1c0aa7'.padEnd(40, '0'),
      author,
      committedAt: options.committedAt ?? now.toISOString(),
    };
    const replaced =
      options.replaced ??
      snapshot.current
        .filter(entry => entry.stage === name)
        .map(({ freight }) => freight);
    const { freight } = options;
    const held = freight ? { freight } : { freight: [], value };
    const state = {
      stage: name,
      target,
      repository: `https://git.example.com/${name}.git`,
      branch: 'main',
      fields: [{ path: 'values.yaml', key: ['tag'], value }],
      change: { ...commit, replaced },
      ...held,
    };
    const commits = [{ ...commit, ...held }];
    const next = withDesiredState(snapshot, stage, state, { commits, now });
    return { next, result: undefined };
  });
}
