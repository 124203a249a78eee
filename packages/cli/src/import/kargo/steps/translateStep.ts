import { basename } from 'node:path';
import { Need } from '../../../generate/Needs';
import { SourceNode } from '../../SourceNode';
import { StageContext } from '../context';
import { STEP_DIFFERENCES } from '../differences';
import { knownText } from '../expressions/artifacts';
import { stageScope } from '../expressions/stageScope';
import { asBoolean } from '../expressions/template';
import { member, Scope } from '../expressions/translate';
import { all, call, literal, object, print, Value } from '../expressions/Value';
import {
  readVariables,
  Variable,
  withVariables,
} from '../expressions/variables';
import { UNKNOWN_FIELD, whyUnknownStep } from '../unsupported';
import { Config, Problem } from './Config';
import { group, toPlain } from './settings';
import { Entry, StepDocument, StepList } from './StepList';
import { TRANSLATORS } from './translators';
import { PromotionState, StepContext, Translation } from './types';

/** Where a step is: in a promotion template, or in one call of a task. */
export interface Position {
  stage: StageContext;
  state: PromotionState;
  list: StepList;
  variables: Variable[];
}

/** Stands in for the outputs of a step that was not translated. */
const UNKNOWN_OUTPUTS: Value = {
  cel: "'not-imported'",
  field: () => UNKNOWN_OUTPUTS,
};

/** Tasks often say `outputs` for `task.outputs`, so that is a fallback. */
function outputsOf(list: StepList, alias: string): Value {
  return (list.outer?.has(alias) ? list.outer : list).outputs(alias);
}

export function scopeAt({ stage, list, variables }: Position): Scope {
  const base = stageScope(stage);
  const names = new Map<string, Value>([
    ['outputs', { label: 'outputs', field: alias => outputsOf(list, alias) }],
    [
      'task',
      object('task', {
        outputs: { label: 'task.outputs', field: alias => list.outputs(alias) },
      }),
    ],
  ]);
  return withVariables(
    { ...base, variable: name => names.get(name) ?? base.variable(name) },
    variables,
  );
}

/** Translates `if`, `continueOnError` and `retry`. */
export function readControl(
  node: SourceNode,
  scope: Scope,
  list: StepList,
  problems: Problem[],
) {
  let checksStatus = false;
  const status = (name: string) => () => {
    checksStatus = true;
    return call(name, [], 'boolean');
  };
  const functions: Scope['functions'] = {
    ...scope.functions,
    success: status('success'),
    failure: status('failure'),
    always: status('always'),
    status: alias => {
      const value = list.status(knownText(alias, 'The alias'));
      checksStatus ||= /\b(Failed|Errored)\b/.test(`${node.get('if').peek()}`);
      return value;
    },
  };
  const step = new Config(node, { ...scope, functions }, problems);
  const known = problems.length;
  let condition = step.get('if').exists
    ? step.get('if').template(asBoolean)
    : undefined;
  if (problems.length > known || node.get('if').peek() === '') {
    condition = undefined;
  } else if (condition && !checksStatus) {
    condition = all([call('success', [], 'boolean'), condition]);
    node
      .get('if')
      .changedOnce(
        'Each `if` that does not check for failures gets `success() &&`, so that its step is skipped after a failure. Kargo would run it.',
      );
  }
  const errorThreshold = node.get('retry', 'errorThreshold').number();
  const timeout = node.get('retry', 'timeout').string();
  const isUnlimited = timeout && !/[1-9]/.test(timeout);
  if (isUnlimited) {
    node
      .get('retry', 'timeout')
      .changed(
        "The step's default timeout applies. In Kargo, zero means none.",
      );
  }
  const retry = {
    ...(errorThreshold && { errorThreshold }),
    ...(timeout && !isUnlimited && { timeout }),
  };
  return {
    neverRuns: condition?.known === false,
    condition: condition && { if: print(condition) },
    options: {
      ...(node.get('continueOnError').boolean() && { continueOnError: true }),
      ...(Object.keys(retry).length > 0 && { retry }),
    },
  };
}

/** Takes the place of a step that is incomplete, so that nothing skips it. */
export function failingEntry(
  node: SourceNode,
  name: string,
  condition?: { if: string },
): Omit<Entry, 'alias'> {
  const place = `${basename(node.file)}:${node.line}`;
  const message = literal(
    `${name} was not imported from ${place}. Replace this step.`,
  );
  return {
    steps: [
      { uses: 'fail', ...condition, with: { message: toPlain(message) } },
    ],
    outputs: () => UNKNOWN_OUTPUTS,
  };
}

/** Translates a step that does not call a task, and adds it to the list. */
export function translateStep(
  node: SourceNode,
  defaultAlias: string,
  position: Position,
): void {
  const { stage, state, list } = position;
  const { findings } = stage.project;
  const needs: Need[] = [];
  const reported = findings.untranslatedCount;
  const problems: Problem[] = [];
  const variables = [...position.variables, ...readVariables(node.get('vars'))];
  const scope = scopeAt({ ...position, variables });
  const as = node.get('as').string();
  const uses = node.get('uses').required().string() ?? '';
  const control = readControl(node, scope, list, problems);
  const translation = translateConfig(uses, new Config(node, scope, problems), {
    stage,
    state,
    need: need => needs.push(need),
    hasStep: name => list.has(name) || Boolean(list.outer?.has(name)),
    outputOf: (alias, name) =>
      alias.template(value =>
        member(outputsOf(list, knownText(value, 'The alias')), literal(name)),
      ),
  });
  node.reportUnread(UNKNOWN_FIELD);
  const alias = as ?? defaultAlias;
  if (control.neverRuns && problems.length > 0) {
    list.add({ alias, steps: [], outputs: () => UNKNOWN_OUTPUTS });
    return;
  }
  problems.forEach(({ node: at, message }) =>
    findings.untranslated(at, message),
  );
  if (findings.untranslatedCount > reported) {
    list.add({
      alias,
      ...failingEntry(node, `Step ${uses}`, control.condition),
    });
    return;
  }
  const difference = STEP_DIFFERENCES[uses];
  if (difference) {
    node.changedOnce(difference);
  }
  for (const need of needs) {
    if (!control.neverRuns) {
      stage.project.needs.add({ ...need, stage: stage.stage.name });
    } else if (need.type !== 'note') {
      // A step that never runs still needs its grants, because the backend checks all
      // steps. Omit the stage, so that its environment does not own the resource.
      stage.project.needs.add(need);
    }
  }
  const steps = translation.steps.map(draft => {
    const step: StepDocument = {
      uses: draft.uses,
      ...control.condition,
      with: toPlain(group(draft.with)) as Record<string, unknown>,
      ...control.options,
    };
    // Give the step an id even if this call does not read the task's outputs. Otherwise
    // the calls of one task would get different bundles.
    if (!as && list.outer && uses === 'compose-output') {
      list.idOf(step, 'output');
    }
    if (as) {
      const suffix = translation.steps.length > 1 && draft.suffix;
      list.idOf(step, suffix ? `${as}-${suffix}` : as);
    }
    return step;
  });
  if (!control.neverRuns) {
    state.pushes += steps.filter(step => step.uses === 'git-push').length;
  }
  list.add({ ...translation, alias, steps });
}

function translateConfig(
  uses: string,
  step: Config,
  context: StepContext,
): Translation {
  const translator = TRANSLATORS.get(uses);
  if (translator) {
    return translator(step.get('config'), context);
  }
  step.node.get('config').ignore();
  if (uses) {
    step.get('uses').reject(whyUnknownStep(uses));
  }
  return { steps: [] };
}
