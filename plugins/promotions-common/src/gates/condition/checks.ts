import { checkTarget } from '../../document/checks/targets';
import { Cursor } from '../../document/Cursor';
import { listed, noSuch } from '../../document/suggest';
import { GateSurroundings } from '../GateKind';
import { COMPARISONS } from './schema';

/** Validates that the stage and target exist and that a comparison is set. */
export function checkConditionGate(
  condition: Cursor,
  { report, targets }: GateSurroundings,
) {
  if (!condition.isMap) {
    return;
  }
  const stage = condition.get('stage');
  if (targets && stage.text !== undefined) {
    const ofStage = targets.get(stage.text);
    if (ofStage) {
      checkTarget(condition.get('target'), ofStage, report);
    } else {
      report.add(
        stage.path,
        noSuch('stage', stage.text, targets.keys(), 'Add it to `spec.stages`.'),
      );
    }
  }
  if (!COMPARISONS.some(key => condition.get(key).exists)) {
    report.add(
      condition.path,
      `The gate has no comparison. Add one of ${listed(
        COMPARISONS,
      )}, such as \`equals: 'True'\`.`,
      'key',
    );
  }
}
