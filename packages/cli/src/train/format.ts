import { createHash } from 'node:crypto';
import {
  Train,
  TrainMember,
  TrainPlan,
  TrainPlanRow,
} from '@promotions/backstage-plugin-promotions-common';
import { entityName } from '@promotions/backstage-plugin-promotions-common/internal';
import { table } from '../commands/table';

type Row = TrainMember | TrainPlanRow;

const LABELS: Record<TrainMember['state'] | TrainPlanRow['status'], string> = {
  waiting: 'Waiting',
  needsApproval: 'Needs approval',
  ready: 'Ready',
  running: 'Releasing',
  released: 'Released',
  unconfirmed: 'Unconfirmed',
  failed: 'Failed',
  rolledBack: 'Rolled back',
  withdrawn: 'Withdrawn',
  leftOut: 'Left out',
  member: 'Included',
  needsChoice: 'Needs a choice',
  refused: 'Blocked',
  skipped: 'Skipped',
  external: 'External',
  later: 'Next train',
};

const UNDO_LABELS = {
  ...LABELS,
  running: 'Rolling back',
  released: 'Rolled back',
};

function formatRows(rows: Row[], labels = LABELS): string[] {
  const versions = (all: Row['freight']) =>
    all
      .map(it => (all.length > 1 ? `${it.origin}@${it.version}` : it.version))
      .join(', ');
  return table([
    ['WAVE', 'COMPONENT', 'STAGE', 'FROM', 'TO', 'STATE', 'DETAILS'],
    ...rows.map(it => [
      String(it.wave ?? ''),
      entityName(it.pipeline.entityRef),
      it.stage ?? '',
      versions(it.replaces),
      versions(it.freight),
      labels['state' in it ? it.state : it.status],
      [it.message, 'pullRequest' in it && it.pullRequest]
        .filter(Boolean)
        .join(' '),
    ]),
  ]);
}

export function formatPlan({ title, rows }: TrainPlan): string {
  return [title, '', ...formatRows(rows)].join('\n');
}

export function formatTrain(train: Train): string {
  const {
    id,
    title,
    message,
    members,
    hiddenMembers,
    isPartlyReleased,
    undoOf,
    undoneBy,
  } = train;
  const plan = digestOfApprovals(train);
  const notes = [
    hiddenMembers > 0 && `Members that you cannot view: ${hiddenMembers}.`,
    undoneBy && `Its rollback is train ${undoneBy}.`,
    plan &&
      `To approve this, run: promotions train approve ${id} --plan ${plan}`,
    train.state === 'stopped' && describeRemedies(train),
  ].filter(Boolean);
  return [
    `Train ${id}: ${title}`,
    `${isPartlyReleased && !undoOf ? 'Partly released. ' : ''}${message}`,
    '',
    ...formatRows(members, undoOf ? UNDO_LABELS : LABELS),
    ...(notes.length > 0 ? ['', ...notes] : []),
  ].join('\n');
}

/** Identifies the promotions and plans that the caller can approve, if there are any. */
export function digestOfApprovals({ members }: Train): string | undefined {
  const plans = members
    .filter(it => it.actions.includes('approve'))
    .map(it => [it.promotionId, it.plan]);
  return plans.length > 0
    ? createHash('sha256')
        .update(JSON.stringify(plans))
        .digest('hex')
        .slice(0, 12)
    : undefined;
}

function describeRemedies({ id, members, waitsFor, actions }: Train): string {
  const first = members.find(it => waitsFor.includes(it.id));
  const name = first && entityName(first.pipeline.entityRef);
  const options = {
    retry: '',
    replace: ` --set ${name}=<version>`,
    goOn: ` --go-on ${name}`,
    leaveOut: ` --without ${name}`,
  };
  const commands = [
    ...(first?.actions ?? []).flatMap(it =>
      it === 'approve' ? [] : `continue ${id}${options[it]}`,
    ),
    ...actions.map(it => `${it === 'rollBack' ? 'rollback' : it} ${id}`),
  ];
  return commands.length > 0
    ? ['Run one of:', ...commands.map(it => `  promotions train ${it}`)].join(
        '\n',
      )
    : '';
}
