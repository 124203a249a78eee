import {
  Board,
  BoardStage,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import { Demo, until } from './Demo';
import { expectTrue } from './expect';

/**
 * Puts a component into the state that a story needs, regardless of earlier
 * scenarios.
 */
export class Versions {
  constructor(
    private readonly demo: Demo,
    private readonly component: string,
  ) {}

  /**
   * Returns the newest version, or releases a new one if it was already
   * promoted to the stage.
   */
  async notYetIn(stage: string): Promise<FreightWithStatus> {
    const newest = await this.#newest();
    const timeline = await this.demo.timeline(this.component, {
      stage,
      freight: newest.id,
    });
    if (!timeline.some(({ kind }) => kind === 'promotion.created')) {
      return newest;
    }
    await this.demo.release(this.component);
    await this.post('refresh');
    return this.#newest(newest.id);
  }

  /**
   * Takes the version through the stages in order, promoting manually where no
   * policy does.
   */
  async promoteThrough(
    { id }: { id: string },
    ...stages: string[]
  ): Promise<void> {
    for (const stage of stages) {
      const { current, autoPromotion } = await this.stage(stage);
      if (current[0]?.freight !== id && !autoPromotion.enabled) {
        await this.post('promotions', { stage, freight: id });
      }
      await this.verified({ id }, stage);
    }
  }

  /** Waits until the stage runs the version and has verified it. */
  verified({ id }: { id: string }, name: string): Promise<BoardStage> {
    return until(
      `${this.component} is verified in ${name}`,
      async () => {
        const stage = await this.stage(name);
        const { current, run } = stage;
        return (
          current[0]?.freight === id && run?.state === 'Succeeded' && stage
        );
      },
      120_000,
    );
  }

  stage(name: string): Promise<BoardStage> {
    return this.demo.stage(this.component, name);
  }

  /** Posts to a pipeline route as a release manager, and expects success. */
  async post<T>(route: string, body?: object): Promise<T> {
    const { id } = await this.demo.pipeline(this.component);
    const response = await this.demo.api('rita', `/pipelines/${id}/${route}`, {
      method: 'POST',
      body,
    });
    expectTrue(response.status < 300, `${route}: ${JSON.stringify(response)}`);
    return response.body;
  }

  #newest(after?: string): Promise<FreightWithStatus> {
    return until(`a new version of ${this.component}`, async () => {
      const { freight }: Board = await this.demo.board(this.component);
      return freight[0]?.id !== after && freight[0];
    });
  }
}
