import {
  BoardStage,
  freightVersion,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  adviceOf,
  AGREEMENTS,
  AUTOMATION_PAUSED,
  describeDeparture,
  describeExternal,
  findingsOf,
  isRollbackPromotion,
  listDepartures,
  stageState,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { BoardView, freightOf } from './BoardView';
import { defineAction } from './defineAction';
import {
  ActionsZod,
  explanationSchema,
  findingsSchema,
  investigationSchema,
  permissionsSchema,
  pipelineName,
} from './schemas';

const MAX_VERSIONS = 10;

export const getStatusAction = defineAction({
  name: 'get-status',
  title: 'Get the status of a pipeline',
  description:
    'Start here. Returns each stage of a pipeline with its versions, health and promotions, why the next version is not there yet (the root cause, followed upstream), what to do about it, and what you may do. For a failing stage, investigation lists what changed and whether a rollback is justified.',
  attributes: { readOnly: true, destructive: false, idempotent: true },
  schema: {
    input: z => z.object({ pipeline: pipelineName(z) }),
    output: z =>
      z.object({
        pipeline: z.object({
          id: z.string(),
          entityRef: z.string(),
          name: z.string(),
          state: z.string(),
        }),
        problems: z
          .array(z.string())
          .describe(
            'Errors in the document and in discovering versions, a pause of all automation, and open promotions of removed stages',
          ),
        versions: z
          .array(
            z.object({
              version: z.string(),
              alias: z.string(),
              origin: z.string(),
              createdAt: z.string(),
              verifiedIn: z.array(z.string()),
            }),
          )
          .describe(`The newest ${MAX_VERSIONS} versions, newest first`),
        stages: z.array(stageSchema(z)),
      }),
  },
  run: async (input, api) => {
    const view = await BoardView.load(api, input.pipeline);
    const { pipeline, originNotes = [], freight, stages } = view.board;
    return {
      pipeline,
      problems: [
        ...(view.board.inRemovedStages ?? []).map(
          it => `${it.message} Its ID is ${it.promotionId}.`,
        ),
        ...(view.board.automationPaused ? [AUTOMATION_PAUSED] : []),
        ...pipeline.document.errors.map(({ line, message }) =>
          line > 0 ? `Line ${line}: ${message}` : message,
        ),
        ...originNotes.map(({ message }) => message),
      ],
      versions: freight.slice(0, MAX_VERSIONS).map(it => ({
        ...it,
        version: freightVersion(it),
        verifiedIn: Object.keys(it.status.verifiedIn),
      })),
      stages: stages.map(stage => describeStage(view, stage)),
    };
  },
});

function stageSchema(z: ActionsZod) {
  const text = z.string().optional();
  const promotion = z.object({
    id: z.string(),
    version: z.string(),
    rollback: z.boolean(),
    phase: z.string().describe('Covers only its steps'),
    message: text,
    requestedBy: z.string(),
  });
  return z.object({
    name: z.string(),
    environment: text,
    upstreams: z.array(z.string()),
    external: z
      .boolean()
      .optional()
      .describe(
        'Another tool deploys the stage, so promote and rollback are refused, whatever the permissions',
      ),
    releaseCommits: z
      .array(
        z.object({
          repository: z.string(),
          commit: z.string(),
          author: z.string(),
        }),
      )
      .optional()
      .describe(
        'The commits that set the versions of an external stage, if known',
      ),
    serving: z
      .object({
        version: z.string(),
        source: z
          .enum(['serving', 'given', 'git', 'promoted'])
          .describe('Only serving means that its ready pods were seen'),
        agreement: z.enum(AGREEMENTS),
        unconfirmed: z
          .boolean()
          .optional()
          .describe('No running image confirms it'),
        note: text.describe(
          'The version that has failed, is arriving or is in git',
        ),
      })
      .optional()
      .describe('What serves in the stage. Absent if unknown'),
    version: text.describe(
      'The version that was promoted last, or that another tool deployed last. See serving',
    ),
    desired: z
      .array(
        z.object({
          target: text,
          repository: z.string(),
          branch: z.string(),
          version: text,
          change: z
            .object({ commit: z.string(), author: z.string() })
            .optional()
            .describe('The commit that changed it outside Promotions'),
          error: text.describe('Why the version is unknown'),
        }),
      )
      .optional()
      .describe('What git has now'),
    targets: z
      .array(
        z.object({
          name: z.string(),
          promoted: text,
          desired: text,
          running: text,
        }),
      )
      .describe('The versions of each target. Absent ones are unknown'),
    state: z.string().describe('Such as verified, verifying or unhealthy'),
    message: text,
    label: z.string().describe('The state as people see it'),
    summary: z.string().describe('The state and its cause, in one sentence'),
    action: text.describe('What to do about the state, if anything'),
    findings: findingsSchema(z),
    investigation: investigationSchema(z),
    next: explanationSchema(z).describe(
      'Explains the next version for the stage, or the current one if there is no newer one',
    ),
    conditions: z.array(
      z.object({
        type: z.string(),
        target: text,
        status: z.string(),
        reason: text,
        message: text,
        url: text,
      }),
    ),
    promotions: z
      .array(promotion)
      .describe('The running promotion, followed by the pending ones'),
    lastPromotion: promotion.optional(),
    automatic: z.string().describe('Status of automatic promotion'),
    rollbackTo: text.describe('The default version of rollback'),
    noRollback: text.describe('Why there is no rollbackTo, and what to do'),
    earlierVersions: z
      .array(z.string())
      .describe('How the last verified versions left the stage, latest first'),
    permissions: permissionsSchema(z),
  });
}

function describeStage(view: BoardView, stage: BoardStage) {
  const { current, promotion, queue, lastPromotion, rollback } = stage;
  const findings = findingsOf(stage);
  const [state, message] = stageState(findings);
  const [first] = findings;
  const releaseCommits = current.flatMap(it => it.external?.commit ?? []);
  const withVersion = (it: Promotion) => ({
    ...it,
    version: view.version(it.freight),
    rollback: isRollbackPromotion(it),
  });
  return {
    ...stage,
    ...view.facts(stage),
    environment: stage.environment?.name,
    ...(current.length > 0 && {
      version: view.version(current.map(({ freight }) => freight)),
    }),
    ...(releaseCommits.length > 0 && { releaseCommits }),
    state,
    message,
    label: first.label,
    summary: first.summary,
    action: adviceOf(first),
    next: view.explain(stage),
    promotions: [...(promotion ? [promotion] : []), ...queue].map(withVersion),
    lastPromotion: lastPromotion && withVersion(lastPromotion),
    automatic: stage.autoPromotion.message,
    noRollback: stage.external
      ? describeExternal(stage)
      : stage.noWayBack?.message,
    earlierVersions: listDepartures(stage, view.board.freight).map(
      it => `${view.version([it.freight.id])} ${describeDeparture(it)}.`,
    ),
    rollbackTo: rollback && view.version(freightOf(rollback)),
  };
}
