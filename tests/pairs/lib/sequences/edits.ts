import { MINUTE, NEXT } from '../Backend';
import { Team } from './Team';

/**
 * Removes the last stage or the whole pipeline, and declares it again later.
 * Nothing that is not declared is polled.
 */
export const removeFor =
  (what: 'stage' | 'pipeline', minutes: number) => async (team: Team) => {
    const { backend, outcomes } = team;
    const { engine, id } = backend;
    const worlds = team.worlds.filter(
      it => what === 'pipeline' || it.stage === NEXT,
    );
    const listOpen = () =>
      worlds.flatMap(it => [
        ...it.promotions('Running'),
        ...it.promotions('Pending'),
      ]);
    const pass = () => worlds[0].write(() => engine.reconcile(id));
    await backend.declare(what === 'stage' ? 'one stage' : 'nothing');
    // A step can ask before the pass has run.
    for (const promotion of listOpen().filter(it => it.startedAt)) {
      const blockers = await engine.readMergeBlockers(id, promotion.id);
      outcomes.expect(
        blockers.length > 0 || promotion.rollback,
        `no harm: a merge is allowed without its ${what}`,
        promotion.stage,
      );
    }
    await pass();
    const { stages, inRemovedStages = [] } = await backend.board();
    const shown = [
      ...stages.flatMap(it => [it.promotion, ...it.queue]).map(it => it?.id),
      ...inRemovedStages.map(it => it.promotionId),
    ];
    outcomes.expect(
      listOpen().every(it => shown.includes(it.id)),
      'a way out: an open promotion is not on the board',
      what,
    );
    backend.now += minutes * MINUTE;
    await pass();
    const mayReturn = what === 'pipeline' && minutes < 15;
    outcomes.expect(
      mayReturn ||
        listOpen().every(
          it => it.abortRequestedBy || (it.startedAt && it.rollback),
        ),
      `no harm: a promotion outlasts its ${what}`,
      `${minutes} minutes`,
    );
    await backend.declare('both stages');
    await pass();
    await team.probe();
    await team.wait(2.2);
  };
