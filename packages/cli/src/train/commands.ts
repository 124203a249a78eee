import { randomUUID } from 'node:crypto';
import {
  ContinueTrainRequest,
  PipelineName,
  Train,
  TrainPlan,
  TrainRequest,
} from '@promotions/backstage-plugin-promotions-common';
import { entityName } from '@promotions/backstage-plugin-promotions-common/internal';
import { CommonOptions, runSession, Session } from '../commands/session';
import { CliError } from '../exitCodes';
import { Io } from '../io';
import { followTrain } from './follow';
import { digestOfApprovals, formatPlan } from './format';

interface Options extends CommonOptions {
  to: string;
  system?: string;
  pipeline?: string[];
  after?: string;
  set?: string[];
  without?: string[];
  wave?: string[];
  goOn?: string[];
  mark?: string[] | false;
  title?: string;
  reason?: string;
  comment?: string;
  plan?: string;
  reject?: boolean;
  dryRun?: boolean;
  wait?: boolean;
}

/** @param act - returns the train to print and follow, or a final message */
function command(
  act: (
    session: Session,
    options: Options,
    id: string,
  ) => Promise<Train | string>,
) {
  return ([id]: string[], options: Options, io: Io) =>
    runSession('', options, io, async session => {
      const result = await act(session, options, id);
      return typeof result === 'string'
        ? result
        : followTrain(session, result, options);
    });
}

export const create = command(async (session, options) => {
  const { client } = session;
  const request = toTrainRequest(options);
  const plan = await client.previewTrain(request);
  const text = showPlan(session, plan, options);
  if (plan.existing) {
    return client.getTrain(plan.existing);
  }
  if (
    plan.rows.some(it => it.status === 'refused' || it.status === 'needsChoice')
  ) {
    throw new CliError(
      'refused',
      `${text}Nothing was requested. ${plan.rows.some(it => it.status === 'needsChoice') ? 'Choose a version with --set' : 'Resolve what blocks it'}, or leave a member out with --without.`,
    );
  }
  if (!plan.rows.some(it => it.status === 'member')) {
    return `${text}There is nothing to release to ${plan.environment}.`;
  }
  if (options.dryRun) {
    return `${text}Nothing was requested, because this is a dry run.`;
  }
  const { title, reason } = options;
  const train = await client.createTrain(
    { ...request, title, reason, digest: plan.digest },
    { idempotencyKey: randomUUID() },
  );
  // The train lists only its members.
  for (const row of plan.rows.filter(
    it => it.status !== 'member' && it.message,
  )) {
    session.progress.note(
      `Not included: ${entityName(row.pipeline.entityRef)}. ${row.message}`,
    );
  }
  return train;
});

export const status = command(async ({ client }, { system }, id) => {
  const train = id
    ? await client.getTrain(id)
    : (await client.listTrains({ system, limit: 1 })).items.at(0);
  if (!train) {
    throw new CliError(
      'usage',
      `There is no train${system ? ` of ${system}` : ''} that you can view.`,
    );
  }
  return train;
});

export const approve = command(
  async ({ client }, { plan, comment, reject }, id) => {
    const train = await client.getTrain(id);
    const digest = digestOfApprovals(train);
    if (!digest) {
      throw new CliError(
        'refused',
        `No member waits for your approval. It must come from a named approver, and usually not from the requester. ${train.message}`,
      );
    }
    if (plan && plan !== digest) {
      throw new CliError(
        'refused',
        `The train has changed since you reviewed it. Run: promotions train status ${id}`,
      );
    }
    const members = train.members
      .filter(it => it.actions.includes('approve'))
      .map(it => ({ id: it.id, promotionId: it.promotionId!, plan: it.plan! }));
    return client.approveTrain(id, {
      members,
      comment,
      decision: reject ? 'reject' : 'approve',
    });
  },
);

export const proceed = command(
  async ({ client }, { set = [], without = [], goOn = [] }, id) => {
    const train = await client.getTrain(id);
    const idsOf = (name: string) => findMemberIds(train.members, name);
    const chosen: ContinueTrainRequest['members'] = [
      ...groupVersions(set).flatMap(([name, freight]) =>
        idsOf(name).map(it => ({
          id: it,
          action: 'replace' as const,
          freight,
        })),
      ),
      ...without
        .flatMap(idsOf)
        .map(it => ({ id: it, action: 'leaveOut' as const })),
      ...goOn.flatMap(idsOf).map(it => ({ id: it, action: 'goOn' as const })),
    ];
    const retried = train.members
      .filter(it => it.actions.includes('retry'))
      .map(it => ({ id: it.id, action: 'retry' as const, plan: it.plan }));
    const members = chosen.length > 0 ? chosen : retried;
    const hasProblem =
      train.members.some(it => it.state === 'failed') ||
      ['stopped', 'withdrawn', 'rolledBack'].includes(train.state);
    if (members.length === 0 && hasProblem) {
      throw new CliError(
        'refused',
        `There is no member that you can retry. ${train.message}`,
      );
    }
    return members.length > 0 ? client.continueTrain(id, { members }) : train;
  },
);

export const rollback = command(async (session, options, id) => {
  const { client } = session;
  const { without = [], mark, reason } = options;
  const plan = await client.previewTrainRollback(id);
  const idsOf = (name: string) => findMemberIds(plan.rows, name);
  const request = {
    reason,
    leaveOut: without.flatMap(idsOf),
    mark: mark === false ? [] : mark?.flatMap(idsOf),
  };
  const rows = plan.rows.map(it =>
    request.leaveOut.includes(it.id)
      ? { ...it, status: 'leftOut' as const, wave: undefined }
      : it,
  );
  return options.dryRun
    ? `${showPlan(session, { ...plan, rows }, options)}Nothing was requested, because this is a dry run.`
    : client.rollBackTrain(id, request);
});

export const withdraw = command(({ client }, _options, id) =>
  client.withdrawTrain(id),
);

/** Adds the plan to the JSON output, or returns it as the start of the message. */
function showPlan(
  { result }: Session,
  plan: TrainPlan,
  { json }: Options,
): string {
  result.plan = plan;
  return json ? '' : `${formatPlan(plan)}\n\n`;
}

function toTrainRequest({
  to,
  system,
  pipeline: pipelines,
  after,
  set = [],
  without = [],
  wave = [],
}: Options): TrainRequest {
  if ([system, pipelines, after].filter(Boolean).length !== 1) {
    throw new CliError(
      'usage',
      'Specify one of --system, --pipeline and --after.',
    );
  }
  const waves = wave.map(text => {
    const [pipeline, number] = splitPair('--wave', text);
    if (!/^[1-9]\d*$/.test(number)) {
      throw new CliError(
        'usage',
        `--wave: \`${number}\` is not a number from 1. Use --wave ${pipeline}=2.`,
      );
    }
    return { pipeline, wave: Number(number) };
  });
  const members = [
    ...groupVersions(set).map(([pipeline, freight]) => ({ pipeline, freight })),
    ...without.map(pipeline => ({ pipeline, leaveOut: true })),
    ...waves,
  ];
  return { environment: to, system, pipelines, continues: after, members };
}

/** A component with several origins can be named once for each. */
function groupVersions(pairs: string[]): Array<[string, string[]]> {
  const groups = Map.groupBy(
    pairs.map(it => splitPair('--set', it)),
    ([name]) => name,
  );
  return [...groups].map(([name, all]) => [
    name,
    all.map(([, version]) => version),
  ]);
}

function splitPair(option: string, text: string): [string, string] {
  const [, name, value] = /^([^=]+)=(.+)$/.exec(text) ?? [];
  if (!name) {
    throw new CliError(
      'usage',
      `${option}: \`${text}\` needs a component and a value, as in web=${option === '--set' ? '5.1.1' : '2'}.`,
    );
  }
  return [name, value];
}

/** A component can have several members, such as one for each region. */
function findMemberIds(
  members: Array<{ id: string; pipeline: PipelineName }>,
  name: string,
): string[] {
  const namesOf = ({
    id,
    pipeline: { entityRef, ...pipeline },
  }: (typeof members)[number]) =>
    [
      id,
      entityRef,
      entityName(entityRef),
      `${entityName(entityRef)}#${pipeline.name}`,
    ].map(it => it.toLowerCase());
  const found = members.filter(it => namesOf(it).includes(name.toLowerCase()));
  if (found.length === 0) {
    const known = new Set(members.map(it => entityName(it.pipeline.entityRef)));
    throw new CliError(
      'usage',
      `The train has no member \`${name}\`. Members: ${[...known].join(', ')}.`,
    );
  }
  return found.map(it => it.id);
}
