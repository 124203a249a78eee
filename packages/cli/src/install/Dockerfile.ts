import { posix } from 'node:path';

/** One instruction, with its continuation lines joined and without comments. */
export interface Instruction {
  name: string;
  args: string;
  /** The offsets of its first character and of the end of its last line. */
  start: number;
  end: number;
}

export interface Stage {
  name?: string;
  /** Includes those of the stage that it is built on. */
  instructions: Instruction[];
}

/** An instruction ends with the first line that is not continued, a comment or empty. */
const INSTRUCTION =
  /^[ \t]*([a-z]+)[ \t]+((?:.*\\[ \t]*\n(?:[ \t]*(?:#.*)?\n)*)*.*)/gim;

export function parseStages(text: string): Stage[] {
  const stages: Stage[] = [];
  for (const match of text.matchAll(INSTRUCTION)) {
    const name = match[1].toUpperCase();
    const args = match[2]
      .replace(/^[ \t]*#.*$|\\[ \t]*$/gm, '')
      .replace(/\s+/g, ' ')
      .trim();
    if (name === 'FROM') {
      const [base, , alias] = operandsOf(args);
      const inherited = stages.find(it => it.name === base)?.instructions ?? [];
      stages.push({ name: alias, instructions: [...inherited] });
    }
    const start = match.index;
    stages
      .at(-1)
      ?.instructions.push({ name, args, start, end: start + match[0].length });
  }
  return stages;
}

/** What a COPY instruction copies. Paths have no `./` and no trailing slash. */
export interface Copy {
  instruction: Instruction;
  /** The name of the stage. Absent for the build context. */
  from?: string;
  sources: string[];
  target: string;
}

export function listCopies(instructions: Instruction[]): Copy[] {
  return instructions
    .filter(({ name }) => name === 'COPY' || name === 'ADD')
    .map(instruction => {
      const { args } = instruction;
      const paths = operandsOf(args.replace(/[[\]",]/g, ' ')).map(normalize);
      const from = /--from=(\S+)/.exec(args)?.[1];
      return {
        instruction,
        from,
        sources: paths.slice(0, -1),
        target: paths.at(-1) ?? '',
      };
    });
}

export function workdirOf({ instructions }: Stage): string | undefined {
  const last = instructions.findLast(({ name }) => name === 'WORKDIR');
  return last && normalize(last.args);
}

function operandsOf(args: string): string[] {
  return args.split(' ').filter(word => word && !word.startsWith('--'));
}

function normalize(path: string): string {
  return posix.normalize(path).replace(/(?<=.)\/$/, '');
}
