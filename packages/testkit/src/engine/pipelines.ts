import {
  ApprovalGate,
  Gate,
  Pipeline,
  Stage,
  StageDocument,
} from '@promotions/backstage-plugin-promotions-common';
import { normalizeStage } from '@promotions/backstage-plugin-promotions-common/internal';
import { pipeline, stage } from '../fixtures/records';

/** A stage with one step. Without upstream stages, it takes freight directly. */
export function stageAfter(
  name: string,
  upstreams: string[],
  gates: Gate[] = [],
  overrides: Partial<Stage> = {},
): Stage {
  const base = stage(name);
  return {
    ...base,
    freight: base.freight.map(request => ({
      ...request,
      sources: {
        ...request.sources,
        direct: upstreams.length === 0,
        stages: upstreams,
      },
    })),
    gates,
    promotion: {
      ...base.promotion,
      steps: [
        {
          id: 'notice',
          uses: 'compose-output',
          with: {},
          continueOnError: false,
          retry: {},
        },
      ],
    },
    ...overrides,
  };
}

/** dev → staging → prod, each with one step and one target of the same name. */
export function linearPipeline(gates: Record<string, Gate[]> = {}): Pipeline {
  return pipeline({
    stages: [
      stageAfter('dev', [], gates.dev),
      stageAfter('staging', ['dev'], gates.staging),
      stageAfter('prod', ['staging'], gates.prod),
    ],
  });
}

export interface SingleStageOptions {
  /** The stage as it is written in a pipeline document. */
  stage: Omit<StageDocument, 'name'>;
  /** Defaults to `app`. */
  origins?: string[];
  /** Step bundles, which steps use as `task:<name>`. */
  bundles?: Parameters<typeof normalizeStage>[1]['bundles'];
}

/** A pipeline whose only stage is `dev`. */
export function singleStagePipeline(options: SingleStageOptions): Pipeline {
  const { origins = ['app'], bundles } = options;
  return pipeline({
    origins: origins.map(name => ({
      name,
      subscriptions: [],
      creation: 'Automatic',
    })),
    stages: [
      normalizeStage({ name: 'dev', ...options.stage }, { origins, bundles }),
    ],
  });
}

/** By default, needs one approval from any permitted user but the requester. */
export function approvalGate(
  name: string,
  overrides: Partial<ApprovalGate> = {},
): Gate {
  return {
    kind: 'approval',
    name,
    count: 1,
    from: [],
    preventSelfApproval: true,
    ...overrides,
  };
}
