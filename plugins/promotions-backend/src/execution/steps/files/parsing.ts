import {
  checkExpression,
  evaluateExpression,
  ExpressionError,
} from '@promotions/backstage-plugin-promotions-common/engine';
import {
  readTextFile,
  StepContext,
  StepResult,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { withPathInErrors } from './errors';

/** Schema of a CEL expression over the parsed file. */
const expression = (variables: string[]) =>
  z.string().superRefine((text, context) => {
    try {
      checkExpression(text, { variables });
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
        )}\``,
      ),
  });
}

export const parseStepOutput = z.record(z.string(), z.json());

/**
 * Reads a file and evaluates the output expressions against it.
 *
 * @param read - parses the text into the variables of the expressions
 */
export async function extractOutputs(
  {
    workDir,
    config: { path, outputs },
  }: Pick<
    StepContext<z.output<ReturnType<typeof parseStepConfig>>>,
    'workDir' | 'config'
  >,
  read: (text: string) => Promise<Record<string, unknown>>,
): Promise<StepResult<z.output<typeof parseStepOutput>>> {
  const { text } = await readTextFile(workDir, path);
  const variables = await withPathInErrors(path, () => read(text));
  const entries = Object.entries(outputs).map(([name, source]) => {
    const value = evaluateAt(`${path}: outputs.${name}`, source, variables);
    return [name, value] as const;
  });
  return {
    status: 'Succeeded',
    message: `Read ${entries.map(([name]) => name).join(', ')} from ${path}.`,
    output: z.record(z.string(), z.json()).parse(Object.fromEntries(entries)),
  };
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
