import { until } from '@promotions/testkit/engine';
import { isProblem } from '@promotions/backstage-plugin-promotions-common/internal';
import { Comparison } from './Comparison';

/** The kinds of notification that are a finding of a stage, unless they announce an edit. */
const OF_FINDING =
  /^\w+ (stage-\w+|changed-outside|drift): (?!.* was made external\.)/;

/** `status`, `why` and the matrix lead with the board's first finding and action. */
export async function checkFirstFinding(comparison: Comparison) {
  const { world } = comparison;
  const status = JSON.parse(await world.cli('status', '--json'));
  // On a busy machine, the matrix responds before its rows are rebuilt.
  const { items } = await until(async () => {
    const page = await world.client.getMatrix();
    return !page.catchingUp && page;
  });
  const cells = items.find(row => row.pipelineId === world.pipelineId)!.cells;
  const isStage = (name: string) => (it: { name: string }) => it.name === name;
  for (const { name, view } of comparison.stages) {
    const [first] = view.findings!;
    const [inStatus] = status.stages.find(isStage(name)).findings;
    comparison.equal(`status: ${name} leads with`, inStatus, first);
    const inMatrix = cells.flatMap(it => it.stages).find(isStage(name));
    comparison.equal(
      `matrix: ${name} leads with`,
      inMatrix?.findings?.[0].kind,
      first.kind,
    );
    if (isProblem(first) || first.needs !== 'nobody') {
      const why = await world.cli('why', name);
      comparison.contains(`why: ${name}`, why.split('\n')[0], first.summary);
      comparison.contains(`why: ${name}`, why, first.actions[0]?.text);
    }
  }
}

export function checkDownTargets(comparison: Comparison) {
  for (const { name, view } of comparison.stages) {
    if (comparison.world.target.isDown?.(name)) {
      const isShown = view.findings!.some(
        it => isProblem(it) && it.cause.conditions !== undefined,
      );
      comparison.equal(`board: ${name} is shown as down`, isShown, true);
    }
  }
}

/** A notification of a finding has its sentence and its action. */
export function checkNotifiedFindings(comparison: Comparison) {
  const findings = comparison.stages.flatMap(({ view }) => view.findings!);
  for (const line of comparison.step.received) {
    const finding = findings.find(
      ({ title, needs }) =>
        needs !== 'nobody' && line.includes(title.replace(/\.$/, '')),
    );
    if (finding) {
      comparison.contains('notification', line, finding.actions[0]?.text);
    } else if (OF_FINDING.test(line)) {
      comparison.problems.push(`notification without a finding: ${line}`);
    }
  }
}
