import { variablesOf } from '../../expression/uses';
import { ExpressionGate } from '../../model';
import { keptByText } from '../../support/kept';
import { toInstant } from '../../time/instant';
import { nextStatusChange } from '../nextStatusChange';
import { GateAnswer, GateQuestion, GateRule } from '../GateRule';
import {
  conditionChanges,
  evaluateBoolean,
  MAX_SHARED_TRIES,
  MAX_TRIES,
} from './evaluateBoolean';

/** Maximum number of expressions with cached results. */
const KEPT = 500;

/** The two constant results of each expression. */
const answers = keptByText(KEPT, expression => ({
  met: toldOf(expression, true),
  unmet: toldOf(expression, false),
}));

/** Variables that depend on the freight. */
const ABOUT_FREIGHT = ['freight', 'upstream'];

/**
 * Met when the CEL expression is true. Fails closed: an error or a non-boolean
 * result is Unmet.
 */
const rule: GateRule<ExpressionGate> = {
  class: 'static',
  sameForAllFreight: ({ expression }) => !isAboutFreight(expression),
  evaluate(gate, question) {
    const { expression } = gate;
    const answer = evaluateAt(expression, question);
    const until = nextStatusChange(
      { now: question.now, status: answer.status },
      conditionChanges(expression, question),
      now => evaluateAt(expression, { ...question, now }).status,
      isAboutFreight(expression) ? MAX_TRIES : MAX_SHARED_TRIES,
    );
    return until === undefined
      ? answer
      : { ...answer, until: toInstant(until) };
  },
};

export const expressionRule: GateRule<ExpressionGate> = {
  ...rule,
  mandatory: {
    ...rule,
    evaluate(gate, question) {
      const { expression } = gate;
      const { stage, freight } = question;
      const hasUpstream = stage.freight.some(
        ({ origin, sources }) =>
          origin === freight.origin && sources.stages.length > 0,
      );
      // `upstream.all(…)` would be vacuously true.
      return hasUpstream || !variablesOf(expression).has('upstream')
        ? rule.evaluate(gate, question)
        : {
            status: 'Unmet',
            message: `The expression ${expression} needs an upstream stage, but ${stage.name} has none.`,
            details: { expression },
          };
    },
  },
};

function isAboutFreight(expression: string): boolean {
  const variables = variablesOf(expression);
  return ABOUT_FREIGHT.some(name => variables.has(name));
}

function evaluateAt(expression: string, question: GateQuestion): GateAnswer {
  const result = evaluateBoolean(expression, question);
  return 'error' in result
    ? {
        status: 'Unmet',
        message: `Cannot evaluate ${expression}: ${result.error}`,
        details: { expression, error: result.error },
      }
    : answers(expression)[result.value ? 'met' : 'unmet'];
}

function toldOf(expression: string, value: boolean): GateAnswer {
  return Object.freeze({
    status: value ? 'Met' : 'Unmet',
    message: `${expression} is ${value}.`,
    details: { expression },
  });
}
