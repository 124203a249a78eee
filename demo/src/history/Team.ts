import {
  CreatePromotionRequest,
  StageRun,
} from '@promotions/backstage-plugin-promotions-common';
import { findComponent } from '../components';
import { pushImage } from '../releases/image';
import { DemoServices } from '../services';
import { Developer, DEVELOPERS } from '../shared/commit';
import { HistoryBackend } from './backend';
import { workday } from './calendar';
import { SimulatedClock } from './SimulatedClock';
import { SourceRepository } from './SourceRepository';
import { until } from './until';

const REDISCOVER_MS = 15_000;

export interface Company {
  backend: HistoryBackend;
  services: DemoServices;
  clock: SimulatedClock;
  gitUrl: string;
}

/** The actions of the people who work on one component. They use only the public API. */
export class Team {
  readonly source: SourceRepository;

  constructor(
    readonly company: Company,
    readonly component: string,
    readonly pipelineId: string,
  ) {
    this.source = new SourceRepository(
      company.services.repositories,
      component,
    );
  }

  /** Waits until an hour of a past working day. */
  at(daysAgo: number, hour: number): Promise<void> {
    return this.company.clock.until(workday(daysAgo, hour));
  }

  /** The switches of a target in the simulated cluster. */
  target(name: string) {
    return this.company.services.cluster.state.target(this.component, { name });
  }

  /** Waits for the first version, and returns its ID. */
  firstVersion(): Promise<string> {
    return this.#versionAfter(undefined);
  }

  /** Commits and tags the changes, and returns the ID of the new version. */
  async release(developer: Developer, ...changes: string[]): Promise<string> {
    const { backend, gitUrl } = this.company;
    const { component } = this;
    const previous = await this.#versionAfter(undefined);
    const released = await this.source.release(changes, DEVELOPERS[developer]);
    if (findComponent(component).isRecipe) {
      await pushImage(gitUrl, { component, ...released });
    }
    await backend.discover(component);
    return this.#versionAfter(previous);
  }

  /** Requests a promotion, which starts once its requirements are met. */
  async request(user: string, request: CreatePromotionRequest) {
    await this.company.backend
      .as(user)
      .createPromotion(this.pipelineId, { ...request, request: true });
  }

  /** Promotes, and waits for the result. */
  async promote(
    user: string,
    request: CreatePromotionRequest,
    state?: StageRun['state'],
  ): Promise<void> {
    await this.request(user, request);
    await this.reaches(request.freight, request.stage, state);
  }

  /** Waits until the newest run of the stage has this version and state. */
  async reaches(
    freight: string,
    stage: string,
    state: StageRun['state'] = 'Succeeded',
  ): Promise<void> {
    const api = this.company.backend.as('guest');
    await this.until(`${stage} to be ${state}`, async () => {
      const { items } = await api.listRuns(this.pipelineId, {
        stage,
        limit: 1,
      });
      return items[0]?.freight === freight && items[0].state === state;
    });
  }

  /** Checks after each change of the pipeline, until the result is truthy. */
  until<T>(description: string, check: () => Promise<T | undefined | false>) {
    return until(`${description} (${this.component})`, check, () =>
      this.company.backend.changed(this.pipelineId),
    );
  }

  #versionAfter(previous: string | undefined): Promise<string> {
    const { backend } = this.company;
    const api = backend.as('guest');
    // A poll can time out on a busy machine, and the next regular one is minutes away.
    const timer = setInterval(
      () => backend.discover(this.component),
      REDISCOVER_MS,
    );
    return this.until('a new version', async () => {
      const { items } = await api.listFreight(this.pipelineId, { limit: 1 });
      return items[0]?.id !== previous && items[0]?.id;
    }).finally(() => clearInterval(timer));
  }
}
