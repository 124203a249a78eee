import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { stripVTControlCharacters } from 'node:util';
import { failuresIn } from './failuresIn.mjs';
import { root } from './root.mjs';

/**
 * Runs all stages, even after a failure, prints a table of their results, and
 * sums their test counts.
 *
 * @param options.progress - a `ReleaseProgress`, to continue an earlier run
 */
export async function runStages(stages, { concurrency = 1, progress } = {}) {
  const start = Date.now();
  const results = [];
  const work = async waiting => {
    while (waiting.length > 0) {
      const stage = waiting.shift();
      console.log(`\n== ${stage.name}`);
      const result = await (progress?.continueWith(stage, runStage) ??
        runStage(stage));
      console.log(`== ${describe(result)}`);
      results.push(result);
    }
  };
  const foreground = stages.filter(stage => !stage.background);
  await Promise.all([
    work(stages.filter(stage => stage.background)),
    ...Array.from({ length: concurrency }, () => work(foreground)),
  ]);
  // Repeat the failures, because long logs are truncated from the start.
  for (const { name, lines } of results.filter(({ failed }) => failed > 0)) {
    console.log([`\nFailed in ${name}:`, ...failuresIn(lines)].join('\n'));
  }
  const sum = key => results.reduce((total, { [key]: n }) => total + n, 0);
  const total = { passed: sum('passed'), failed: sum('failed') };
  // Stages can overlap, or have passed in an earlier run.
  const seconds = progress ? sum('seconds') : (Date.now() - start) / 1000;
  console.log(`\n${toRow('Stage', 'Result', 'Time', 'Passed')}`);
  for (const result of [...results, { name: 'total', ...total, seconds }]) {
    console.log(describe(result));
  }
  return total;
}

async function runStage(stage) {
  const { name, command, env, background, before, count, summary } = stage;
  const start = Date.now();
  before?.();
  const { code, lines } = await run(
    background ? ['nice', '-n', '19', ...command] : command,
    env,
  );
  attempt(summary)?.forEach(line => console.log(line));
  const counted = attempt(count) ??
    countsIn(lines) ?? { passed: code === 0 ? 1 : 0, failed: 0 };
  const ranNothing =
    counted.passed + counted.failed === 0 &&
    !command.includes('--passWithNoTests');
  if (ranNothing && code === 0) {
    lines.push(
      'No test ran. Check the filter, and the suite that the tests belong to.',
    );
  }
  return {
    name,
    passed: counted.passed,
    // The exit code wins over the counts that a stage prints.
    failed:
      code === 0 && !ranNothing ? counted.failed : Math.max(1, counted.failed),
    lines,
    seconds: (Date.now() - start) / 1000,
  };
}

/** A stage that crashed has left no report to read. */
function attempt(read) {
  try {
    return read?.();
  } catch {
    return undefined;
  }
}

function run([program, ...args], env) {
  return new Promise(resolve => {
    const child = spawn(program, args, {
      cwd: root,
      env: {
        ...process.env,
        ...(process.stdout.isTTY ? { FORCE_COLOR: '1' } : {}),
        ...env,
      },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    const lines = [];
    const show = (from, to) =>
      createInterface({ input: from }).on('line', line => {
        lines.push(line);
        to.write(`${line}\n`);
      });
    show(child.stdout, process.stdout);
    show(child.stderr, process.stderr);
    child.on('error', error => {
      console.error(error.message);
      resolve({ code: 1, lines: [error.message] });
    });
    child.on('close', code => resolve({ code: code ?? 1, lines }));
  });
}

/** The last summary of this project's runners or of `node --test`. */
function countsIn(lines) {
  const summaries = stripVTControlCharacters(lines.join('\n')).matchAll(
    /^(?:ℹ pass )?(\d+)(?: passed, |\nℹ fail )(\d+)(?: failed)?$/gm,
  );
  const last = [...summaries].at(-1);
  return last && { passed: Number(last[1]), failed: Number(last[2]) };
}

function describe({ name, passed, failed, seconds }) {
  const rounded = Math.round(seconds);
  return toRow(
    name,
    failed === 0 ? 'ok' : 'FAILED',
    `${Math.floor(rounded / 60)} min ${String(rounded % 60).padStart(2)} s`,
    `${passed} of ${passed + failed}`,
  );
}

function toRow(name, result, time, passed) {
  return [name.padEnd(12), result.padEnd(6), time.padStart(12), passed].join(
    '  ',
  );
}
