import {
  Board,
  BoardStage,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import { Demo, until } from './Demo';
import { expectTrue } from './expect';

/** Brings a component to where a story begins, whatever ran before it. */
export class Versions {
  constructor(
    private readonly demo: Demo,
    private readonly component: string,
  ) {}

  /** The newest version, or a new one if that has been to the stage. */
  async newTo(stage: string): Promise<FreightWithStatus> {
    const newest = await this.#newest();
    const story = await this.demo.timeline(this.component, {
      stage,
      freight: newest.id,
    });
    if (!story.some(({ kind }) => kind === 'promotion.created')) {
      return newest;
    }
    await this.demo.release(this.component);
    await this.post('refresh');
    return this.#newest(newest.id);
  }

  /** Promotes it to one stage after the other, where no policy does. */
  async bring({ id }: { id: string }, ...stages: string[]): Promise<void> {
    for (const stage of stages) {
      const { current, autoPromotion } = await this.stage(stage);
      if (current[0]?.freight !== id && !autoPromotion.enabled) {
        await this.post('promotions', { stage, freight: id });
      }
      await this.verified({ id }, stage);
    }
  }

  /** The stage, once it runs the version and has verified it. */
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

  /** Calls a route of the pipeline as a release manager; it has to work. */
  async post<T>(route: string, body?: object): Promise<T> {
    const { id } = await this.demo.pipeline(this.component);
    const answer = await this.demo.api('rita', `/pipelines/${id}/${route}`, {
      method: 'POST',
      body,
    });
    expectTrue(answer.status < 300, `${route}: ${JSON.stringify(answer)}`);
    return answer.body;
  }

  #newest(after?: string): Promise<FreightWithStatus> {
    return until(`a new version of ${this.component}`, async () => {
      const { freight }: Board = await this.demo.board(this.component);
      return freight[0]?.id !== after && freight[0];
    });
  }
}
