import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import {
  ConditionSource,
  StepResult,
  StepRunner,
} from '@promotions/backstage-plugin-promotions-node';
import { createMockStepContext } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { registerModules } from '@promotions/testkit/backend';
import { TestGithub } from '@promotions/testkit/github';
import githubModule from '..';
import { forgeCall } from './forgeCall';

export type Ended = Extract<StepResult, { output?: Record<string, unknown> }>;

/** The steps and condition sources of the git and GitHub modules. */
export class Registered {
  private constructor(
    private readonly github: TestGithub,
    private readonly runners: ReadonlyMap<string, StepRunner>,
    readonly sources: ConditionSource[],
  ) {}

  static async on(
    github: TestGithub,
    forgeModule = githubModule,
  ): Promise<Registered> {
    const { steps, conditionSources } = await registerModules(
      [gitModule, forgeModule],
      { integrations: { github: [github.integration] } },
    );
    return new Registered(github, steps, [...conditionSources.values()]);
  }

  runner(uses: string): StepRunner {
    return this.runners.get(uses)!;
  }

  context(uses: string, config: object, parts: object = {}) {
    const { repository, outbound } = forgeCall(this.github);
    return createMockStepContext<unknown>({
      alias: 'step',
      config: this.runner(uses).schema.config.parse({
        repository: repository.url,
        ...config,
      }),
      outbound: { ...outbound, repository: async () => repository },
      ...parts,
    });
  }

  async run(uses: string, config: object, parts: object = {}): Promise<Ended> {
    return this.runner(uses).run(this.context(uses, config, parts));
  }
}
