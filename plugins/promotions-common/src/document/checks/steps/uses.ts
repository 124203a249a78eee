import { Cursor } from '../../Cursor';
import { noSuch, shown } from '../../suggest';
import { StepCursor, Surroundings, usedBundle } from './surroundings';

/** Checks a step that uses a bundle against the bundle's definition. */
export function checkUse(
  { step, place, task }: StepCursor,
  { bundles, report }: Surroundings,
) {
  const name = usedBundle(step) ?? '';
  const bundle = bundles.get(name);
  if (!bundle) {
    report.add(
      place(['uses']),
      noSuch('step bundle', name, bundles.keys(), 'Add it to `spec.tasks`.'),
    );
    return;
  }
  if (step.get('retry').exists && !task) {
    report.add(
      place(['retry']),
      `\`retry\` applies only to single steps. Add it to the steps of bundle ${shown(
        name,
      )}.`,
      'key',
    );
  }
  const declared = new Map(bundle.get('parameters').entries());
  const given = step.get('with');
  for (const [key] of given.entries()) {
    if (!declared.has(key)) {
      report.add(
        place(['with', key]),
        noSuch(
          'parameter',
          key,
          declared.keys(),
          `Remove it, or add it to the \`parameters\` of bundle ${shown(
            name,
          )}.`,
        ),
        'key',
      );
    }
  }
  for (const [key, parameter] of declared) {
    if (isRequired(parameter) && !given.get(key).exists) {
      report.add(
        place(['with', key]),
        `Bundle ${shown(name)} requires the parameter ${shown(
          key,
        )}. Add it to \`with\`.`,
      );
    }
  }
}

/**
 * A parameter without a default is required unless it sets `required: false`.
 */
function isRequired(parameter: Cursor): boolean {
  return (
    !parameter.get('default').exists &&
    parameter.get('required').value !== false
  );
}
