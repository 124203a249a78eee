import {
  freightContext,
  renderTemplate,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { builtInSteps } from '@promotions/backstage-plugin-promotions-backend/internal';
import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { StepContext } from '@promotions/backstage-plugin-promotions-node';
import { existsSync, realpathSync } from 'node:fs';
import {
  cp,
  mkdir,
  mkdtemp,
  readFile,
  realpath,
  rm,
  symlink,
  writeFile,
} from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { CliError } from '../../exitCodes';
import { nonEmpty, unique } from '../../generate/lists';
import { Io } from '../../io';
import { gitIn } from '../checkout';
import { editsOf, siblingsIn } from '../edits';
import { lastSegment } from '../imageValues';
import { nameIn } from '../Manifests';
import { Checkout, Draft, PipelineStage } from '../model';
import { caveats } from './caveats';
import { Renderer } from './Renderer';
import { outerTargets, RenderTarget, targetsOf } from './targets';
import { disproven, judge, notChecked, TRIAL, Verdict } from './verdict';

export interface StageCheck extends Verdict {
  /** The lines that the trial version removes (`-`) and adds (`+`). */
  changes: { file: string; lines: string[] }[];
}

interface Trial extends Draft {
  workDir: string;
  renderer: Renderer;
  signal: AbortSignal;
}

/** Promotes a trial version to each stage, in a temporary copy of the checkout. */
export async function tryPipeline(draft: Draft, io: Io) {
  const { checkout, name, stages } = draft;
  const scratch = await realpath(await mkdtemp(join(tmpdir(), 'promotions-')));
  const workDir = join(scratch, 'checkout');
  const renderer = new Renderer(checkout, { workDir, scratch }, name, io);
  const trial = { ...draft, workDir, renderer, signal: io.signal };
  try {
    await copyFiles(checkout, workDir);
    const checks = [];
    for (const stage of stages) {
      checks.push(await tryStage(stage, trial));
      if (io.signal.aborted) {
        throw new CliError('interrupted', 'Interrupted.');
      }
    }
    return checks;
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}

/** Makes each link relative, so that no edit leaves the copy. */
async function copyFiles({ root, files }: Checkout, workDir: string) {
  for (const file of files) {
    const [source, copy] = [join(root, file), join(workDir, file)];
    const real = await realpath(source);
    await mkdir(dirname(copy), { recursive: true });
    await (real === source
      ? cp(source, copy)
      : symlink(relative(dirname(source), real), copy));
  }
}

async function isCheckedOut(branch: string, { root }: Checkout) {
  const git = gitIn(root);
  return (
    (await git('branch', '--show-current')) === branch ||
    (await git('diff', '--quiet', `origin/${branch}`, '--')) !== undefined
  );
}

async function tryStage(
  stage: PipelineStage,
  trial: Trial,
): Promise<StageCheck> {
  const { checkout, stages, workDir, renderer } = trial;
  const files = unique(stage.fields.map(({ file }) => file));
  const realOf = (file: string) =>
    existsSync(join(workDir, file)) ? realpathSync(join(workDir, file)) : file;
  const edited = files.map(realOf);
  const targets: RenderTarget[] = [
    ...targetsOf(stage, checkout).map(it => ({ ...it, isOwn: true })),
    ...outerTargets(stage, trial),
    ...stages
      .filter(it => it !== stage && it.branch === stage.branch)
      .flatMap(other => targetsOf(other, checkout))
      .filter(({ inputs }) => inputs.some(it => edited.includes(realOf(it)))),
  ];
  const objects = stage.fields.flatMap(it => nameIn(it.manifest?.value) ?? []);
  const snapshot = () =>
    Promise.all([
      Promise.all(files.map(file => readFile(join(workDir, file), 'utf8'))),
      Promise.all(targets.map(target => renderer.render(target, objects))),
    ]);

  const [oldTexts, before] = await snapshot();
  const failure = await applyEdits(stage, trial);
  const [newTexts, after] = await snapshot();
  for (const [index, file] of edited.entries()) {
    await writeFile(file, oldTexts[index]);
  }

  const verdicts = [
    ...caveats(stage, checkout).map(notChecked),
    ...(failure
      ? [failure]
      : targets.flatMap((it, i) =>
          judge(it, before[i], after[i], stage, trial),
        )),
  ];
  if (!(await isCheckedOut(stage.branch, checkout))) {
    verdicts.push(notChecked(`the branch ${stage.branch} is not checked out`));
  }
  const [worst] = ['disproven', 'not-checked', 'proven']
    .map(status => verdicts.filter(it => it.status === status))
    .filter(group => group.length > 0);
  const reason = unique(worst.map(it => it.reason)).join('; ');
  const changes = files
    .map((file, index) => ({
      file,
      lines: changedLines(oldTexts[index], newTexts[index]),
    }))
    .filter(({ lines }) => lines.length > 0);
  const unpinned = nonEmpty([
    ...siblingsIn(stage, trial.artifact)
      .filter(it => it.digest)
      .map(it => it.repository!),
    ...verdicts.flatMap(it => it.unpinned ?? []),
  ]);
  return { status: worst[0].status, reason, changes, unpinned };
}

/** Runs the backend's own steps. Returns a verdict if one cannot run. */
async function applyEdits(stage: PipelineStage, trial: Trial) {
  const { workDir, signal } = trial;
  const { repository, chart } = trial.artifact;
  const name = chart ?? lastSegment(repository);
  const artifact = chart
    ? { kind: 'chart', name, repository, version: TRIAL.tag }
    : { kind: 'image', name, repository, ...TRIAL };
  const freight = [{ origin: 'default', artifacts: [artifact] } as Freight];
  for (const step of editsOf(stage, trial)) {
    const runner = builtInSteps.find(({ uses }) => uses === step.uses);
    if (!runner) {
      return notChecked(`${step.uses} downloads the chart`);
    }
    try {
      const config = runner.schema!.config!.parse(
        renderTemplate(JSON.parse(JSON.stringify(step.with)), {
          freight: freightContext(freight),
        }),
      );
      const context = { workDir, freight, config, signal };
      await runner.run(context as StepContext<unknown>);
    } catch (error) {
      const reason = (error as Error).message.replace(/\.$/, '');
      return disproven(`the edit fails: ${reason}`);
    }
  }
  return undefined;
}

/** Lists the lines that only one of the texts has, counting repetitions. */
function changedLines(before: string, after: string): string[] {
  const [old, next] = [before, after].map(text => text.split(/\r?\n/));
  const without = (lines: string[], others: string[], sign: string) => {
    const rest = [...others];
    return lines.flatMap(line => {
      const index = rest.indexOf(line);
      return index >= 0 && rest.splice(index, 1) ? [] : `${sign} ${line}`;
    });
  };
  return [...without(old, next, '-'), ...without(next, old, '+')];
}
