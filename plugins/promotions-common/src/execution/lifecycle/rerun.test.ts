import { aSnapshot, aStage } from '@promotions/testkit/snapshots';
import { StageRun, StageTask, TaskPhase } from '../../model';
import { at, ENTERED } from './__testUtils__/deployed';
import { canAbort, canRerun, rerunOf } from './rerun';

const run: StageRun = {
  id: 'r1',
  stage: 'prod',
  freight: 'f1',
  state: 'Failed',
  deploy: 'Succeeded',
  verification: 'Failed',
  promotionTasks: 'Deprecated',
  round: 1,
  message: 'The verification task smoke failed.',
  startedAt: ENTERED,
  finishedAt: at(60),
  abortedBy: 'user:default/rita',
};

const task: StageTask = {
  id: 't1',
  runId: 'r1',
  stage: 'prod',
  freight: 'f1',
  phase: 'verification',
  name: 'smoke',
  position: 0,
  round: 1,
  blocking: true,
  state: 'Failed',
  uses: ['http'],
  createdAt: at(10),
};

const entry = { stage: 'prod', origin: 'app', freight: 'f1', since: ENTERED };
const elsewhere = { ...entry, stage: 'dev' };

const prod = aStage('prod');
prod.verification = {
  tasks: [{ id: 'smoke', blocking: true, steps: [] }],
};
const snapshot = aSnapshot([aStage('dev'), prod], {
  current: [elsewhere, entry],
  tasks: [task],
});

const rerunnable = (
  overrides: Partial<StageRun> = {},
  world: Partial<typeof snapshot> = {},
  phase: TaskPhase = 'verification',
) =>
  canRerun({
    snapshot: { ...snapshot, ...world },
    run: { ...run, ...overrides },
    phase,
  });

const NOT_CURRENT =
  'The version is no longer current in prod. Promote it again instead.';
const STILL_RUNNING =
  'Tasks are still running. Wait for them to finish, or abort them.';

describe('canRerun', () => {
  it('allows a finished run', () => {
    expect(rerunnable()).toEqual({ possible: true });
    expect(rerunnable({ state: 'Succeeded' })).toEqual({ possible: true });
    const other = { ...task, runId: 'r2', state: 'Progressing' as const };
    expect(rerunnable({}, { tasks: [task, other] }).possible).toBe(true);
  });

  it.each([
    ['in another stage', elsewhere],
    ['other freight', { ...entry, freight: 'f2' }],
    ['a later promotion of the same freight', { ...entry, since: at(90) }],
  ])('refuses if the current entry is %s', (_what, current) => {
    expect(rerunnable({}, { current: [current] })).toEqual({
      possible: false,
      reason: NOT_CURRENT,
    });
  });

  it('refuses a superseded run', () => {
    expect(rerunnable({ state: 'Superseded' }).reason).toBe(NOT_CURRENT);
  });

  it('refuses while the run or its tasks are in progress', () => {
    expect(rerunnable({ state: 'Progressing' }).reason).toBe(STILL_RUNNING);
    const tasks = [{ ...task, state: 'Progressing' as const }];
    expect(rerunnable({}, { tasks }).reason).toBe(STILL_RUNNING);
  });

  it('refuses before the freight is deployed', () => {
    expect(rerunnable({ state: 'Progressing', deploy: 'Pending' })).toEqual({
      possible: false,
      reason: 'The version is still being deployed. Tasks start afterwards.',
    });
    expect(rerunnable({ deploy: 'Failed' }).reason).toBe(
      'The deployment failed, so there is nothing to verify. Fix the deployment, or promote the version again.',
    );
  });

  it('refuses promotion tasks before verification has passed', () => {
    expect(rerunnable({}, {}, 'promotionTasks').reason).toBe(
      'Verification has not succeeded. Rerun it instead.',
    );
  });

  it('refuses a passed phase without tasks', () => {
    const verified = {
      verification: 'Succeeded',
      promotionTasks: 'Succeeded',
    } as const;
    expect(rerunnable(verified, {}, 'promotionTasks').reason).toBe(
      'prod has no promotion tasks.',
    );
  });

  it('refuses a removed stage', () => {
    const { pipeline } = aSnapshot([aStage('dev')]);
    expect(rerunnable({}, { pipeline })).toEqual({
      possible: false,
      reason: 'Stage prod no longer exists.',
    });
  });
});

describe('rerunOf', () => {
  const { finishedAt: _ended, abortedBy: _who, ...rest } = run;

  it('resets verification and the later phases', () => {
    expect(rerunOf(run, 'verification', new Date(at(90)))).toEqual({
      ...rest,
      state: 'Progressing',
      round: 2,
      verification: 'Pending',
      promotionTasks: 'Pending',
      verifyingSince: at(90),
      message: 'Rerunning verification.',
    });
  });

  it('resets only the promotion tasks', () => {
    const verified: StageRun = { ...run, verification: 'Warning' };
    expect(rerunOf(verified, 'promotionTasks', new Date(at(90)))).toEqual({
      ...rest,
      state: 'Progressing',
      round: 2,
      verification: 'Warning',
      promotionTasks: 'Pending',
      message: 'Rerunning promotion tasks.',
    });
  });
});

describe('canAbort', () => {
  const abortable = (state: StageRun['state'], tasks: StageTask[]) =>
    canAbort({ snapshot: { tasks }, run: { ...run, state } });
  const busy: StageTask = { ...task, state: 'Pending' };

  it('requires unfinished tasks of the run', () => {
    expect(abortable('Progressing', [busy])).toEqual({ possible: true });
    const why =
      'The version is still being deployed, so there are no tasks to abort.';
    expect(abortable('Progressing', [task])).toEqual({
      possible: false,
      reason: why,
    });
    expect(abortable('Progressing', [{ ...busy, runId: 'r2' }]).reason).toBe(
      why,
    );
  });

  it('refuses a finished run', () => {
    expect(abortable('Failed', [busy]).reason).toBe(
      'The stage run has already ended as Failed.',
    );
  });
});
