import { Comparison } from './Comparison';

export function checkTarget(comparison: Comparison) {
  for (const { name, runs, expected } of comparison.stages) {
    comparison.equal(`target: ${name} runs`, runs, expected.runs);
  }
}

export async function checkBoard(comparison: Comparison) {
  for (const stage of comparison.knownStages) {
    const { name, runs, inGit, hasPods, expected, view } = stage;
    const actual = await comparison.versionsOf(view.serving);
    comparison.equal(`board: ${name} runs`, actual, runs);
    const desired = await comparison.versionsOf(view.desired?.[0]);
    if (desired || !expected.mayBeUnknown) {
      comparison.equal(`board: ${name} has in git`, desired, inGit);
    }
    const isUnconfirmed = Boolean(
      view.serving?.unconfirmed || view.serving?.agreement === 'idle',
    );
    comparison.equal(`board: ${name} is unconfirmed`, isUnconfirmed, !hasPods);
    const checks = view.conditions.filter(it =>
      /^(probe|step):(argocd|flux)$/.test(it.source),
    );
    comparison.equal(`board: ${name} has surplus checks`, checks.slice(1), []);
    if (expected.wayBack) {
      const offered = await comparison.versionsOf({
        freight: [view.rollback?.freight],
      });
      comparison.equal(
        `board: ${name} rolls back to`,
        offered,
        expected.wayBack,
      );
    }
    if (expected.label === 'Verified') {
      const pauses = view.holds.filter(it => it.cause === 'outsideChange');
      comparison.equal(`board: ${name} is paused by`, pauses, []);
    }
  }
}

export async function checkStatus(comparison: Comparison) {
  const lines = (await comparison.world.cli('status')).split('\n');
  for (const stage of comparison.stages) {
    const { name, runs, hasPods, expected } = stage;
    const row = lines.find(line => line.startsWith(`${name} `))!;
    const [, version, label] = row.split(/ {2,}/);
    const subject = `status: ${name}`;
    comparison.equal(subject, label, expected.label);
    if (comparison.knownStages.includes(stage)) {
      comparison.equal(subject, version, runs);
    } else {
      comparison.match(subject, version, /^unknown$/i);
    }
    if (expected.says) {
      comparison.match(subject, row, expected.says);
    }
    const isUnconfirmed = /no running image confirms|scaled to zero/i.test(row);
    comparison.equal(`${subject} is unconfirmed`, isUnconfirmed, !hasPods);
  }
}

export async function checkWhy(comparison: Comparison) {
  const { world } = comparison;
  for (const { name, runs, expected } of comparison.knownStages) {
    const [answer] = JSON.parse(await world.cli('why', name, '--json')).stages;
    comparison.equal(`why: ${name} runs`, answer.serving?.version, runs);
    if (expected.says) {
      comparison.match(
        `why: ${name}`,
        await world.cli('why', name),
        expected.says,
      );
    }
  }
}
