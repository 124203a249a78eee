/*
 * A killable worker. Runs clone, change, commit and push of a promotion,
 * resuming where the previous worker stopped, as the engine does. Each input
 * line is one promotion; it exits after the last.
 */
import { existsSync } from 'node:fs';
import { readFile, rename, writeFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import { StepResult } from '@promotions/backstage-plugin-promotions-node';
import { ContextOverrides, runStep, setValue } from './Flow';

export interface FlowRequest {
  url: string;
  workDir: string;
  promotion: string;
  image: string;
  depth?: number;
  /** The file that records completed steps. */
  journal: string;
  /** The worker kills itself after this step, before recording it. */
  dieAfter?: string;
}

type Steps = Array<{ name: string; builds: boolean; run: Run }>;
type Run = (parts: Partial<ContextOverrides>) => Promise<unknown>;

/** The persisted progress of a promotion. */
interface Journal {
  /** Incremented whenever the steps are restarted. */
  attempt: number;
  done: Record<string, { output?: Record<string, unknown> }>;
}

function stepsOf({
  url,
  workDir,
  promotion,
  image,
  depth,
}: FlowRequest): Steps {
  const step =
    (uses: Parameters<typeof runStep>[0], config: Record<string, unknown>) =>
    (parts: Partial<ContextOverrides>) =>
      runStep(uses, config, {
        workDir,
        promotion: { id: promotion },
        ...parts,
      });
  return [
    {
      name: 'git-clone',
      builds: true,
      run: step('git-clone', { url, depth }),
    },
    {
      name: 'change',
      builds: true,
      run: () => setValue(workDir, 'dev/values.yaml', 'image', image),
    },
    {
      name: 'git-commit',
      builds: true,
      run: step('git-commit', { message: `dev: ${image}` }),
    },
    { name: 'git-push', builds: false, run: step('git-push', {}) },
  ];
}

async function runFlow(request: FlowRequest): Promise<unknown> {
  const { journal: file, workDir } = request;
  const journal: Journal = existsSync(file)
    ? JSON.parse(await readFile(file, 'utf8'))
    : { attempt: 1, done: {} };
  const save = async () => {
    await writeFile(`${file}.new`, JSON.stringify(journal));
    await rename(`${file}.new`, file);
  };
  const steps = stepsOf(request);
  if (!existsSync(workDir)) {
    for (const { name, run } of steps.filter(
      step => step.builds && journal.done[step.name],
    )) {
      await run({ replay: true, lastOutput: journal.done[name].output });
    }
  }
  for (;;) {
    const next = steps.find(({ name }) => !journal.done[name]);
    if (!next) {
      return journal.done['git-push'];
    }
    const result = ((await next.run({ attempt: journal.attempt })) ??
      {}) as StepResult;
    if (next.name === request.dieAfter) {
      process.kill(process.pid, 'SIGKILL');
    }
    if (result.status === 'Running') {
      // The push requests a restart from the clone.
      journal.attempt += 1;
      journal.done = {};
    } else {
      journal.done[next.name] = result;
    }
    await save();
  }
}

async function main() {
  for await (const line of createInterface({ input: process.stdin })) {
    const result = await runFlow(JSON.parse(line));
    process.stdout.write(`${JSON.stringify(result)}\n`);
  }
}

main().catch(error => {
  process.stderr.write(`${error.stack}\n`);
  process.exit(1);
});
