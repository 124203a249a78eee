// Runs a suite of lib/stages.mjs.
//
//   test.mjs <suite>                  all its stages
//   test.mjs <suite> unit vectors     these stages, from any suite
//   test.mjs <suite> unit -- path     what follows -- goes to the last stage
//   test.mjs changed [base]           the tests that the changes since base affect
import { affectedStages, changedFiles } from './lib/affected.mjs';
import { ensureInstalled } from './lib/install.mjs';
import { ensurePrograms } from './lib/programs.mjs';
import { ReleaseProgress } from './lib/releaseProgress.mjs';
import { root } from './lib/root.mjs';
import { runStages } from './lib/runStages.mjs';
import { stagesOf, withArguments } from './lib/stages.mjs';
import { rememberTools, withTools } from './lib/tools.mjs';

const [suite, ...args] = process.argv.slice(2);
const stages = orExit(() =>
  suite === 'changed' ? changedStages(args[0]) : selectedStages(),
);
const programs = [...new Set(stages.flatMap(stage => stage.programs ?? []))];

await withTools();
await ensureInstalled();
rememberTools();
// After the installation, which empties the folder that programs go to.
orExit(() => ensurePrograms(programs));

const { passed, failed } = await runStages(stages, {
  // Each check uses one core, and three take about equally long. Test stages use
  // all cores themselves.
  concurrency: suite === 'check' ? 3 : 1,
  // A stage that the caller names always runs, and may be filtered.
  progress:
    suite === 'release' && args.length === 0
      ? new ReleaseProgress()
      : undefined,
});
console.log(`${passed} passed, ${failed} failed`);
process.exitCode = failed > 0 ? 1 : 0;

function selectedStages() {
  const separator = args.includes('--') ? args.indexOf('--') : args.length;
  const names = args.slice(0, separator);
  const selected = names.length > 0 ? names.map(stageNamed) : stagesOf(suite);
  return [
    ...selected.slice(0, -1),
    withArguments(selected.at(-1), args.slice(separator + 1)),
  ];
}

function changedStages(base = 'HEAD') {
  const affected = affectedStages(root, changedFiles(root, base));
  return Object.entries(affected).map(([name, more]) =>
    withArguments(stageNamed(name), more),
  );
}

function stageNamed(name) {
  const all = stagesOf('all');
  const stage = all.find(candidate => candidate.name === name);
  if (!stage) {
    const names = all.map(candidate => candidate.name).join(', ');
    throw new Error(`Unknown stage "${name}". Use one of: ${names}.`);
  }
  return stage;
}

function orExit(action) {
  try {
    return action();
  } catch (error) {
    console.error(error.message);
    return process.exit(2);
  }
}
