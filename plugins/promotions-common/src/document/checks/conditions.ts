import { ExpressionScope, templateExpressions } from '../../expression';
import { attempt } from '../../expression/attempt';
import {
  PIPELINE_FIELDS,
  STAGE_FIELDS,
  TARGET_FIELDS,
} from '../../expression/scopes';
import { SECRETS } from '../../expression/secrets';
import { FREIGHT_FIELDS } from '../../expression/sourceVariables';
import { variablesOf } from '../../expression/uses';
import { formatValue } from '../../lib/suggest';
import { EXTERNAL_CHECK_TYPES } from '../checkTypes';
import { Cursor } from '../Cursor';
import { DocumentReach, DocumentRegistry } from '../registry';
import { Report } from '../Report';
import {
  checkExpressions,
  checkKnownValues,
  checkLiteralConfiguration,
  hasTemplate,
} from './configuration';
import { resolveConditionSource } from './resolveKind';

/**
 * Checks that the source of a condition exists and accepts its configuration.
 *
 * @returns the configuration with defaults, if it is valid and has no `${{ }}`
 */
export function checkConditionSource(
  stage: Cursor,
  watch: Cursor,
  options: {
    registry: DocumentRegistry;
    reach: DocumentReach | undefined;
    report: Report;
  },
): Record<string, unknown> | undefined {
  const { registry, reach, report } = options;
  const source = resolveConditionSource(
    watch.get('uses'),
    registry.conditionSources,
    report,
  );
  if (!source) {
    return undefined;
  }
  const config = watch.get('with');
  const needs = source.needs?.bind(source);
  const check = { config, schema: source.schema, needs, reach, report };
  if (!hasTemplate(config.value)) {
    return checkLiteralConfiguration(check);
  }
  const isGenerated = Object.values(EXTERNAL_CHECK_TYPES).includes(
    watch.get('type').text ?? '',
  );
  if (isGenerated) {
    checkRemainingVars(config, report);
  }
  const scope = stageScope(
    watch.get('target').exists,
    isGenerated ? [SECRETS, 'vars'] : [SECRETS],
  );
  checkExpressions(config, { ...scope, secret: reach?.secret }, report);
  checkKnownValues({
    ...check,
    secretFields: source.secretFields,
    known: staticVariables(stage, watch),
  });
  return undefined;
}

/** Reports the `vars` that could not be inlined into the condition of an external stage. */
function checkRemainingVars(config: Cursor, report: Report) {
  const found = attempt(() => templateExpressions(config.value)) ?? [];
  for (const { path, expression } of found) {
    if (attempt(() => [...variablesOf(expression)].includes('vars'))) {
      report.add(
        [...config.path, ...path],
        `Cannot resolve ${formatValue(
          expression,
        )} in an external stage. Define the variable in \`vars\`, and use it in an expression of its own.`,
      );
    }
  }
}

/** The scope of expressions that are evaluated outside a promotion. */
export function stageScope(
  hasTarget: boolean,
  more: string[] = [],
): ExpressionScope {
  const target = hasTarget ? ['target'] : [];
  return {
    variables: ['freight', 'stage', ...target, 'pipeline', 'entity', ...more],
    members: {
      freight: FREIGHT_FIELDS,
      stage: STAGE_FIELDS,
      target: TARGET_FIELDS,
      pipeline: PIPELINE_FIELDS,
    },
  };
}

/** Returns the static part of the variable `stage` or `target`. */
export function nameAndLabels(cursor: Cursor) {
  return {
    name: cursor.get('name').text,
    labels: cursor.get('labels').value ?? {},
  };
}

/** Returns the variables whose values are known from the document alone. */
function staticVariables(
  stage: Cursor,
  watch: Cursor,
): Record<string, unknown> {
  const target = stage
    .get('targets')
    .items()
    .find(item => item.get('name').text === watch.get('target').text);
  return {
    stage: nameAndLabels(stage),
    ...(target && { target: nameAndLabels(target) }),
  };
}
