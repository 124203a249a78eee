import { phasesOf } from '../checks/phases';
import { attempt } from '../../expression/attempt';
import { declaredSteps, StepCursor, usedBundle } from '../checks/steps/context';
import { stepsOf } from '../checks/steps/promotion';
import { Cursor } from '../Cursor';
import { isExternalStage } from '../externalStages';
import { Path } from '../path';
import { DocumentRegistry } from '../registry';
import { formatValue } from '../../lib/suggest';
import { templateExpressions } from '../../expression';
import { parseExpression } from '../../expression/syntax';
import { Work } from '../../lib/budget';
import { mayBeCustom } from './customKinds';
import { foreignExpressions, invalidKeys, refusedPaths } from './literals';
import { Outputs } from './Outputs';
import {
  ANY,
  HTTP_RESPONSE,
  literalShape,
  pipelineShapes,
  Shape,
} from './shapes';
import { missingGitSteps } from './stepOrder';
import { findTagOnly, WRITES_ONLY_TAG } from './tagOnly';
import { Accesses, accessesOf, unknownFields } from './unknownFields';

type Variables = ReadonlyMap<string, Shape>;

/** Finds likely mistakes that the backend accepts. Ignores invalid parts. */
export class PipelineLinter {
  readonly #variables: Variables;
  readonly #httpVariables: Variables;
  readonly #outputs: Outputs;

  constructor(
    private readonly spec: Cursor,
    private readonly registry: DocumentRegistry,
    private readonly options: {
      allowCustomKinds?: boolean;
      signedStages?: string[];
      warn(path: Path, message: string): void;
    },
  ) {
    this.#variables = new Map(Object.entries(pipelineShapes(spec)));
    this.#httpVariables = new Map(this.#variables).set(
      'response',
      HTTP_RESPONSE,
    );
    this.#outputs = new Outputs(registry, spec.get('tasks'));
  }

  *run(): Work {
    for (const origin of this.spec.get('origins').items()) {
      yield* this.#expression(origin.get('criteria'));
      for (const subscription of origin.get('subscriptions').items()) {
        for (const [uses, { path }] of subscription.entries()) {
          this.#kind(new Cursor(uses, path), 'freightSources');
        }
      }
    }
    for (const [, bundle] of this.spec.get('tasks').entries()) {
      yield* this.#templates(bundle.get('parameters'));
      yield* this.#steps(bundle.get('steps').items(), this.#variables);
      yield* this.#paths(declaredSteps(bundle.get('steps').items()), {});
    }
    for (const stage of this.spec.get('stages').items()) {
      yield* this.#stage(stage);
    }
  }

  *#stage(stage: Cursor): Work {
    // Only the stages of templates have an `if`, with or without `${{ }}`.
    yield* this.#expression(stage.get('if'));
    yield* this.#templates(stage.get('if'));
    const gates = stage.get('gates').items();
    const isExternal = isExternalStage(stage);
    if (isExternal) {
      this.#externalRequirements(stage);
    }
    for (const gate of gates) {
      yield* this.#expression(gate.get('expression'));
    }
    for (const source of [
      ...gates.map(gate => gate.get('check')),
      ...stage.get('conditions').items(),
    ]) {
      const config = source.get('with');
      this.#kind(source.get('uses'), 'conditionSources');
      yield* this.#templates(config);
      if (source.get('uses').text === 'http') {
        yield* this.#expression(source.get('expect'), this.#httpVariables);
        yield* this.#expression(config.get('expression'), this.#httpVariables);
      } else {
        yield* this.#expression(source.get('expect'));
      }
    }
    const isSigned =
      gates.some(gate => gate.get('check').get('uses').text === 'signature') ||
      this.options.signedStages?.includes(stage.get('name').text ?? '');
    const tagOnly = isSigned && !isExternal && findTagOnly(stage, this.spec);
    if (tagOnly) {
      this.options.warn(tagOnly, WRITES_ONLY_TAG);
    }
    const promotion = stage.get('promotion');
    const variables = new Map(this.#variables).set(
      'vars',
      literalShape(promotion.get('vars').value),
    );
    for (const [key, value] of promotion.entries()) {
      if (key !== 'steps') {
        yield* this.#templates(value, variables);
      }
    }
    const steps = promotion.get('steps').items();
    const vars = promotion.get('vars').value;
    yield* this.#steps(steps, variables);
    yield* this.#paths(stepsOf(stage), vars);
    yield* this.#order(steps);
    for (const { tasks } of phasesOf(stage)) {
      for (const task of tasks) {
        yield* this.#steps([task], variables);
        yield* this.#paths(declaredSteps([task]), vars);
        yield* this.#order([task]);
        this.#abortSteps(task);
      }
    }
  }

  #externalRequirements(stage: Cursor) {
    const gates = stage.get('gates');
    const soakTimes = stage
      .get('freight')
      .items()
      .map(request => request.get('sources').get('requiredSoakTime'))
      .filter(({ exists }) => exists);
    for (const { path } of gates.items().length > 0
      ? [gates, ...soakTimes]
      : soakTimes) {
      this.options.warn(
        path,
        'Another tool deploys this stage, so its requirements stop nothing. Remove them, or take the stage over with another `strategy`.',
      );
    }
  }

  #abortSteps(task: Cursor) {
    const bundle = this.spec.get('tasks').get(usedBundle(task) ?? '');
    const steps = [task, ...bundle.get('steps').items()];
    const callsAborted = (step: Cursor) => {
      const { text } = step.get('if');
      const parsed = text && attempt(() => parseExpression(text));
      return parsed && parsed.names.functions.has('aborted');
    };
    if (steps.some(callsAborted)) {
      this.options.warn(
        task.path,
        'Steps with `aborted()` do not run when a task is aborted. Remove them, or move the task to `promotion.steps`.',
      );
    }
  }

  *#steps(steps: Cursor[], outer: Variables): Work {
    yield;
    // Unknown step ids are errors, so only their outputs are checked here.
    const outputs = { fields: this.#outputs.of(steps), rest: ANY };
    const variables = new Map(outer).set('outputs', outputs);
    for (const step of steps) {
      this.#kind(step.get('uses'), 'steps');
      const tested = yield* this.#expression(step.get('if'), variables);
      yield* this.#templates(step.get('with'), variables, tested);
      if (step.get('uses').text === 'http') {
        yield* this.#httpStep(step.get('with'));
      }
    }
  }

  *#paths(steps: StepCursor[], vars: unknown): Work {
    for (const { step, place } of steps) {
      yield;
      for (const { path, message } of [
        ...refusedPaths(step, vars),
        ...invalidKeys(step),
      ]) {
        this.options.warn(place(path), message);
      }
    }
  }

  *#order(steps: Cursor[]): Work {
    yield;
    const bundles = this.spec.get('tasks');
    for (const { path, message } of missingGitSteps(steps, bundles)) {
      this.options.warn(path, message);
    }
  }

  /** Checks the expressions that the step evaluates itself. */
  *#httpStep(config: Cursor): Work {
    for (const expression of [
      config.get('successExpression'),
      config.get('failureExpression'),
      ...config
        .get('outputs')
        .entries()
        .map(([, output]) => output),
    ]) {
      yield* this.#expression(expression, this.#httpVariables);
    }
  }

  *#templates(
    template: Cursor,
    variables = this.#variables,
    tested: Accesses['tested'] = [],
  ): Work {
    yield;
    for (const warning of foreignExpressions(template)) {
      this.options.warn(warning.path, warning.message);
    }
    const { value, path } = template;
    for (const found of attempt(() => templateExpressions(value)) ?? []) {
      const cursor = new Cursor(found.expression, [...path, ...found.path]);
      yield* this.#expression(cursor, variables, tested);
    }
  }

  /** @returns the fields whose presence the expression tests */
  *#expression(
    { text, path }: Cursor,
    variables = this.#variables,
    alreadyTested: Accesses['tested'] = [],
  ): Work<Accesses['tested']> {
    yield;
    const parsed = text && attempt(() => parseExpression(text));
    if (!parsed) {
      return [];
    }
    const { read, tested } = accessesOf(parsed.root);
    const accesses = { read, tested: [...alreadyTested, ...tested] };
    for (const message of unknownFields(accesses, variables)) {
      this.options.warn(path, message);
    }
    return tested;
  }

  #kind({ text, path }: Cursor, kinds: keyof DocumentRegistry) {
    if (
      this.options.allowCustomKinds &&
      text !== undefined &&
      mayBeCustom(text, this.registry[kinds])
    ) {
      const noun = kinds === 'steps' ? 'step' : 'source';
      this.options.warn(
        path,
        `${formatValue(
          text,
        )} is not a built-in ${noun}, so its configuration was not checked. If a custom module provides it, validate against your server. Otherwise, the backend rejects the document.`,
      );
    }
  }
}
