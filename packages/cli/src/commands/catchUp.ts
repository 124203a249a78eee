import {
  CatchUpPlan,
  PromotionsClient,
} from '@promotions/backstage-plugin-promotions-common';
import { formatList } from '@promotions/backstage-plugin-promotions-common/internal';
import { createHash } from 'node:crypto';
import { CliError, ExitCode } from '../exitCodes';
import { Io, print, printJson } from '../io';
import { connect, ServerOptions } from '../server/connect';

type Options = ServerOptions & { apply?: string; json?: boolean };

const LOST_RECORDS =
  'Warning: git has no record of rejections, freezes, paused automation or withdrawn approvals. Repeat those made since the backup before anybody promotes.';

/** Prints where git or the targets are ahead of the database, and optionally records that. */
export async function run(_: string[], options: Options, io: Io) {
  const client = connect(options, io);
  const printSection = (title: string, lines: string[]) => {
    if (!options.json && lines.length > 0) {
      print(io.stdout, `${[title, ...lines].join('\n  ')}\n`);
    }
  };
  const { plans, pullRequests } = await readPlans(client);
  const due = plans.filter(({ adoptions }) => adoptions.length > 0);
  due.forEach(plan => printSection(nameOf(plan), describePlan(plan)));
  printSection(
    'No promotion owns these pull requests. Close them:',
    pullRequests.map(({ url, title }) => `${url}  ${title}`),
  );
  printSection(
    'Not settled:',
    plans.flatMap(plan =>
      plan.unsettled.map(it => `${nameOf(plan)}, ${it.stage}: ${it.message}`),
    ),
  );
  const id = identify(due);
  const details = { plan: id, plans, pullRequests };
  if (options.apply && due.length > 0 && options.apply !== id) {
    const message = `The plan is no longer ${options.apply}, so nothing was changed. Check it again, and use --apply ${id}.`;
    throw new CliError('refused', message, details);
  }
  const failures = options.apply ? await applyPlans(client, due) : [];
  if (failures.length > 0) {
    const title = `Not applied to ${failures.length} of ${due.length} pipelines:`;
    throw new CliError('failed', [title, ...failures].join('\n  '), details);
  }
  const message = `${summarize(due.length, id, options)}\n${LOST_RECORDS}`;
  if (options.json) {
    printJson(io.stdout, { outcome: 'ok', message, ...details });
  } else {
    print(io.stdout, message);
  }
  return ExitCode.ok;
}

async function readPlans(client: PromotionsClient) {
  const plans: CatchUpPlan[] = [];
  const byUrl = new Map<string, { url: string; title: string }>();
  let cursor: string | undefined;
  do {
    const page = await client.planCatchUp({ cursor });
    plans.push(...page.items);
    page.pullRequests.forEach(it => byUrl.set(it.url, it));
    cursor = page.nextCursor;
  } while (cursor);
  return { plans, pullRequests: [...byUrl.values()] };
}

/**
 * Applies each plan and returns the errors, so that one failing pipeline does not stop
 * the others.
 */
async function applyPlans(client: PromotionsClient, plans: CatchUpPlan[]) {
  const failures: string[] = [];
  for (const plan of plans) {
    const { pipelineId, digest } = plan;
    await client.applyCatchUp({ pipelineId, digest }).catch(error => {
      if (['unreachable', 'interrupted'].includes(error.outcome)) {
        throw error;
      }
      failures.push(`${nameOf(plan)}: ${error.message}`);
    });
  }
  return failures;
}

/**
 * Returns the ID that `--apply` must repeat. It changes with any plan, so only the
 * plans that the user has reviewed are applied.
 */
function identify(plans: CatchUpPlan[]): string {
  const digests = plans.map(it => `${it.pipelineId} ${it.digest}`);
  return createHash('sha256').update(digests.join()).digest('hex').slice(0, 12);
}

function nameOf({ entityRef, name }: CatchUpPlan): string {
  return entityRef.endsWith(`/${name}`) ? entityRef : `${entityRef} (${name})`;
}

function describePlan({ adoptions, created }: CatchUpPlan): string[] {
  const stages = adoptions.map(it => {
    const versions = [it.from ?? 'nothing', ...it.versions].join(' -> ');
    const source = it.commit
      ? `commit ${it.commit.slice(0, 8)}`
      : 'reported by its targets';
    return [
      `${it.stage}: ${versions} (${source}).`,
      it.rolledBack.length > 0 &&
        `Marks ${formatList(it.rolledBack)} as rolled back.`,
      it.paused && 'Automation stays paused.',
    ]
      .filter(Boolean)
      .join(' ');
  });
  return created.length > 0
    ? [...stages, `Creates ${formatList(created)} from what git names.`]
    : stages;
}

function summarize(count: number, id: string, { apply }: Options): string {
  const pipelines = count === 1 ? '1 pipeline' : `${count} pipelines`;
  if (count === 0) {
    return 'Nothing to adopt.';
  }
  return apply
    ? `Caught up ${pipelines}. To verify an adopted version, promote it to its stage again.`
    : `The database is behind in ${pipelines}. Nothing was changed. Check the plan, because anybody who can push can claim a promotion. Then run: promotions catch-up --apply ${id}`;
}
