import {
  aggregateRun,
  hasPassed,
  isRunOver,
  isUnfinished,
  tasksOf,
  verificationEndsAt,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  StageRun,
  TaskPhase,
} from '@promotions/backstage-plugin-promotions-common';
import { always, runPass, runOf } from './__testUtils__/scenarios';

const inPhase = (
  { tasks: all }: PipelineSnapshot,
  run: StageRun,
  phase: TaskPhase,
) => tasksOf(all, run, phase);

describe('in any scenario', () => {
  it('a second pass has nothing to do', async () => {
    await always(({ after }) => {
      expect(Object.values(runPass(after).changes).flat()).toEqual([]);
    });
  });

  it('the order of tasks and runs does not matter', async () => {
    const byId = (a: { id: string }, b: { id: string }) =>
      a.id.localeCompare(b.id);
    const sorted = ({ snapshot }: ReturnType<typeof runPass>) => ({
      runs: [...snapshot.runs].sort(byId),
      tasks: [...snapshot.tasks].sort(byId),
      freight: [...snapshot.freight].sort(byId),
      conditions: snapshot.conditions
        .map(condition => JSON.stringify(condition))
        .sort(),
    });
    await always(({ happened, planned }) => {
      const { snapshot, now } = happened;
      const turned = {
        ...snapshot,
        tasks: [...snapshot.tasks].reverse(),
        runs: [...snapshot.runs].reverse(),
        conditions: [...snapshot.conditions].reverse(),
      };
      const other = runPass({ snapshot: turned, now });
      expect(sorted(other)).toEqual(sorted(planned));
      expect(other.wakeAt).toBe(planned.wakeAt);
      expect(other.changes.timeline.map(({ kind }) => kind).sort()).toEqual(
        planned.changes.timeline.map(({ kind }) => kind).sort(),
      );
    });
  });

  it('a finished run changes only when it is rerun', async () => {
    await always(({ before, what, after }) => {
      const now = new Map(after.snapshot.runs.map(run => [run.id, run]));
      const over = before.snapshot.runs
        .filter(isRunOver)
        .filter(
          ({ id, round }) =>
            what?.kind !== 'rerun' || now.get(id)?.round === round,
        );
      expect(over.map(({ id }) => now.get(id))).toEqual(over);
    });
  });

  it('a finished task does not change', async () => {
    await always(({ before, after }) => {
      const now = new Map(after.snapshot.tasks.map(task => [task.id, task]));
      const ended = before.snapshot.tasks.filter(task => !isUnfinished(task));
      expect(ended.map(({ id }) => now.get(id))).toEqual(ended);
    });
  });

  it('freight is verified only after all blocking tasks succeed', async () => {
    await always(({ planned, after: { snapshot } }) => {
      for (const { freight } of planned.changes.verified) {
        const run = snapshot.runs.find(
          each => each.freight === freight && each.state !== 'Superseded',
        );
        expect(run && hasPassed(run.deploy)).toBe(true);
        for (const task of run ? inPhase(snapshot, run, 'verification') : []) {
          expect(isUnfinished(task)).toBe(false);
          expect(!task.blocking || task.state === 'Succeeded').toBe(true);
        }
      }
    });
  });

  it('verification is permanent', async () => {
    await always(({ before, after }) => {
      const instants = (snapshot: PipelineSnapshot) =>
        snapshot.freight.map(({ id, status }) => [
          id,
          status.verifiedIn.prod?.verifiedAt,
        ]);
      expect(instants(after.snapshot)).toEqual(
        expect.arrayContaining(
          instants(before.snapshot).filter(([, at]) => at !== undefined),
        ),
      );
    });
  });

  it('no task is created before earlier phases have passed', async () => {
    await always(({ planned, after }) => {
      for (const { task } of planned.changes.tasksCreated) {
        const run = after.snapshot.runs.find(({ id }) => id === task.runId);
        expect(run && hasPassed(run.deploy)).toBe(true);
        expect(
          task.phase === 'verification' || (run && hasPassed(run.verification)),
        ).toBe(true);
      }
    });
  });

  it('no task is created twice', async () => {
    await always(({ after }) => {
      const places = after.snapshot.tasks.map(
        ({ runId, phase, round, position }) =>
          JSON.stringify([runId, phase, round, position]),
      );
      expect(new Set(places).size).toBe(places.length);
    });
  });

  it('a finished run has no unfinished tasks', async () => {
    await always(({ after: { snapshot } }) => {
      const over = new Set(snapshot.runs.filter(isRunOver).map(({ id }) => id));
      expect(
        snapshot.tasks.filter(
          task => over.has(task.runId) && isUnfinished(task),
        ),
      ).toEqual([]);
    });
  });

  it("a run's state follows from its phases", async () => {
    await always(({ after }) => {
      for (const run of after.snapshot.runs) {
        const states = [run.deploy, run.verification, run.promotionTasks];
        const { overall, phases: ended } = aggregateRun(
          states.map((state, index) => ({ name: `${index}`, state })),
        );
        const isLeft = run.state === 'Superseded';
        expect([
          isLeft ? run.state : overall,
          run.finishedAt !== undefined,
        ]).toEqual([run.state, run.state !== 'Progressing']);
        expect(isLeft ? states : ended.map(({ state }) => state)).toEqual(
          states,
        );
      }
    });
  });

  it('the pipeline wakes at the verification timeout', async () => {
    const later = '9999-01-01T00:00:00.000Z';
    await always(({ planned, after: { snapshot, now } }) => {
      const run = runOf(snapshot);
      const end = run && verificationEndsAt(snapshot.pipeline.stages[0], run);
      const isUnderWay =
        run !== undefined &&
        inPhase(snapshot, run, 'verification').some(isUnfinished);
      expect(planned.wakeAt).toBe(isUnderWay && end ? end : null);
      expect(Date.parse(planned.wakeAt ?? later)).toBeGreaterThan(
        now.getTime(),
      );
    });
  });
});
