import {
  checkExpression,
  evaluateExpression,
  ExpressionError,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  readTextFile,
  StepContext,
  StepResult,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { flattenLongNumbers } from '../../../lib/longNumbers';
import { publicOutputs } from '../../secrets/publicOutputs';
import { secretFlows } from '../../secrets/SecretFlow';
import { withPathInErrors } from './errors';
import { AS_WRITTEN, FileVariables } from './numbers';

/** Length of a value in a warning. */
const MAX_SHOWN = 60;

/** Schema of a CEL expression over the parsed file. */
const expression = (variables: string[]) =>
  z.string().superRefine((text, context) => {
    try {
      checkExpression(text, { variables: [...variables, AS_WRITTEN] });
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      context.addIssue({ code: 'custom', message });
    }
  });

/** Configuration schema of the steps that parse a file. */
export function parseStepConfig(variables: string[]) {
  return z.strictObject({
    path: z
      .string()
      .describe('File to read, relative to the working directory'),
    outputs: z
      .record(z.string(), expression(variables))
      .refine(
        outputs => Object.keys(outputs).length > 0,
        'Add at least one output.',
      )
      .describe(
        `Map of output names to CEL expressions over \`${variables.join(
          '`, `',
        )}\`. \`${AS_WRITTEN}.document\` has numbers as text, such as \`1.20\``,
      ),
  });
}

export const parseStepOutput = z.record(z.string(), z.json());

/** Reads a file and evaluates the output expressions against it. */
export async function extractOutputs(
  context: Pick<
    StepContext<z.output<ReturnType<typeof parseStepConfig>>>,
    'workDir' | 'config' | 'withoutSecrets'
  >,
  read: (text: string, withAsWritten: boolean) => Promise<FileVariables>,
): Promise<StepResult<z.output<typeof parseStepOutput>>> {
  const { path, outputs } = context.config;
  const { text } = await readTextFile(context.workDir, path);
  const withAsWritten = Object.values(outputs).some(source =>
    source.includes(AS_WRITTEN),
  );
  const parse = (content: string) => read(content, withAsWritten);
  const {
    variables,
    lossless,
    exact = variables,
  } = await withPathInErrors(path, () => parse(text));
  await secretFlows
    .get(context)
    ?.declarePublic(() =>
      publicOutputs(
        outputs,
        { text, variables },
        async content => (await parse(content)).variables,
        context.withoutSecrets,
      ),
    );
  const entries = Object.entries(outputs).map(([name, source]) => {
    const value = evaluateAt(`${path}: outputs.${name}`, source, exact);
    return [name, value] as const;
  });
  const output = flattenLongNumbers(Object.fromEntries(entries));
  const warnings = Object.entries(output).flatMap(([name, value]) =>
    lossless ? spellingWarning(name, outputs[name], value, lossless) : [],
  );
  return {
    status: 'Succeeded',
    message: [
      `Read ${entries.map(([name]) => name).join(', ')} from ${path}.`,
      ...warnings,
    ].join(' '),
    output: output as z.output<typeof parseStepOutput>,
  };
}

/**
 * Warns if an output depends on a number that lost its spelling, such as `1.20`.
 * It is not an error, because the number may be what the file means.
 *
 * @param lossless - the variables, with such numbers as text
 */
function spellingWarning(
  name: string,
  source: string,
  value: unknown,
  lossless: Record<string, unknown>,
): string[] {
  let written: unknown;
  try {
    written = evaluateExpression(source, lossless);
  } catch (error) {
    if (error instanceof ExpressionError) {
      // The expression computes with the number.
      return [];
    }
    throw error;
  }
  const show = (shown: unknown) => {
    const json = JSON.stringify(shown);
    return json.length > MAX_SHOWN ? `${json.slice(0, MAX_SHOWN)}…` : json;
  };
  return isDeepStrictEqual(value, written)
    ? []
    : [
        `Warning: output ${name} is ${show(value)}, not ${show(
          written,
        )}, because the file has an unquoted number. If it is text, quote it in the file, or read it from \`${AS_WRITTEN}.document\`.`,
      ];
}

function evaluateAt(
  location: string,
  source: string,
  variables: Record<string, unknown>,
): unknown {
  try {
    return evaluateExpression(source, variables);
  } catch (error) {
    throw error instanceof ExpressionError
      ? new TerminalError(`${location}: ${error.message}`, { cause: error })
      : error;
  }
}
