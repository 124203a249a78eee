import {
  aSnapshot,
  aStage,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Stage,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';
import { reported, pass } from '../__testUtils__/line';
import { withDesiredState } from '../state/desiredStates';

const dev: Stage = {
  ...aStage('dev', { targets: ['dev'] }),
  external: { steps: [] },
};
const [v1, v2] = ['1.0.0', '2.0.0'].map(version =>
  someFreight(version, {
    artifacts: [{ kind: 'generic', name: 'app', version }],
  }),
);

/** Reads a commit that sets a version. */
function read(snapshot: PipelineSnapshot, id: string, minutes: number) {
  const place = { stage: 'dev', repository: 'gitops', branch: 'main' };
  const commit = {
    commit: `commit-${minutes}`,
    author: 'Sam',
    committedAt: minutesAgo(minutes),
    freight: [id],
  };
  const state = { ...place, fields: [], freight: [id] };
  const options = { commits: [commit], now: NOW };
  return pass(withDesiredState(snapshot, dev, state, options)).snapshot;
}

function report(
  snapshot: PipelineSnapshot,
  id: string,
  minutes: number,
  more: Partial<TargetState> = {},
) {
  const receivedAt = minutesAgo(minutes);
  const state = { ...reported('dev', id), receivedAt, ...more };
  return pass({ ...snapshot, targets: [state] }).snapshot;
}

const commitOf = ({ current }: PipelineSnapshot) =>
  current[0].external?.commit?.commit;

const running = (id: string) =>
  report(aSnapshot([dev], { freight: [v2, v1] }), id, 60);

describe('the commit of an external release', () => {
  it('is the one that git announced', () => {
    const released = report(read(running(v1.id), v2.id, 50), v2.id, 49);
    expect(commitOf(released)).toBe('commit-50');
  });

  it('is added to the release and its mark if git is read later', () => {
    const back = report(report(running(v1.id), v2.id, 50), v1.id, 40);
    const completed = read(back, v1.id, 41);
    expect(commitOf(completed)).toBe('commit-41');
    expect(completed.freight[0].status.rolledBackFrom?.dev).toMatchObject({
      kind: 'git',
      by: 'Sam',
    });
  });

  it('stays with its own release if git is ahead of the target', () => {
    const ahead = read(read(running(v1.id), v2.id, 50), v1.id, 45);
    expect(commitOf(ahead)).toBeUndefined();
    const first = report(ahead, v2.id, 44);
    expect(commitOf(first)).toBe('commit-50');
    expect(commitOf(report(first, v1.id, 43))).toBe('commit-45');
  });

  it('is not named by a later return in the cluster', () => {
    const released = report(read(running(v1.id), v2.id, 50), v2.id, 49);
    const again = report(report(released, v1.id, 40), v2.id, 30);
    expect(commitOf(again)).toBeUndefined();
  });
});

describe('a release that Helm has restored', () => {
  it('arrives only once git has it again', () => {
    const asked = read(running(v1.id), v2.id, 50);
    const failed = report(asked, v2.id, 49, { phase: 'Failed' });
    const diagnosis = { restored: true };
    const restored = report(failed, v1.id, 48, { diagnosis });
    expect(restored.current).toMatchObject([{ freight: v2.id }]);

    expect(read(restored, v1.id, 40).current).toMatchObject([
      { freight: v1.id },
    ]);
  });
});
