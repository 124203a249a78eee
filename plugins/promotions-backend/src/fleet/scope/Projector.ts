import { ServiceUnavailableError } from '@backstage/errors';
import { createHash } from 'node:crypto';
import { Environments } from '../../environments/Environments';
import { ProjectionStore } from '../../store/fleet/ProjectionStore';
import { eachInTurn, inTurns } from '../../support/inTurns';
import { project, PROJECTION_VERSION } from './project';

/**
 * Keeps the rows of the fleet up to date. Nobody has to tell it of a change:
 * each raises the revision of its pipeline.
 */
export class Projector {
  #last: Promise<void> = Promise.resolve();
  #next?: Promise<void>;
  #stopped = false;

  constructor(
    private readonly store: ProjectionStore,
    private readonly environments: () => Promise<Environments>,
  ) {}

  /**
   * Ends when the rows have all that was written before the call. A round that
   * is under way may have missed that, so callers share the one after it.
   */
  catchUp(): Promise<void> {
    if (!this.#next) {
      this.#next = this.#last.then(() => {
        this.#next = undefined;
        return this.#round();
      });
      this.#last = this.#next.catch(() => {});
    }
    return this.#next;
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    await this.#last;
  }

  async #round(): Promise<void> {
    const environments = await this.environments();
    const basis = createHash('sha256')
      .update(JSON.stringify([PROJECTION_VERSION, environments.all]))
      .digest('base64url')
      .slice(0, 16);
    for await (const ids of this.store.stale(basis)) {
      if (this.#stopped) {
        throw new ServiceUnavailableError(
          'The backend is stopping. Try again.',
        );
      }
      const sources = await this.store.read(ids);
      const rows = await inTurns(
        eachInTurn(sources, source => project(source, environments)),
      );
      await this.store.save(rows, basis);
    }
  }
}
