import { USERS } from '../startRecipe';
import { Comparison } from './Comparison';

/** Checks the promote dialog for the newest version, and for _Restore_ and _Keep_. */
export async function checkChanges(comparison: Comparison) {
  const { client, pipelineId, service } = comparison.world;
  for (const { name: stage, runs, expected } of comparison.knownStages) {
    const next = [
      service.builds.at(-1)?.version,
      expected.revertedByHand,
      runs,
    ];
    for (const { version } of service.builds.filter(it =>
      next.includes(it.version),
    )) {
      const subject = `changes: ${version} to ${stage}`;
      const { from, fromValue, repositories } = await client.getChanges(
        pipelineId,
        { stage, freight: version },
      );
      const replaced = await comparison.versionsOf({
        freight: [from],
        value: fromValue,
      });
      comparison.equal(`${subject} replaces`, replaced, runs);
      const truth = service.changes(runs, version);
      comparison.equal(
        subject,
        repositories.flatMap(describe),
        truth ? describe(truth) : [],
      );
    }
  }
}

export async function checkInbox(comparison: Comparison) {
  const approver = comparison.world.backend.as(USERS.approver);
  for (const item of (await approver.listInbox({})).items) {
    const stage = comparison.knownStages.find(it => it.name === item.stage);
    const replaced = await comparison.versionsOf({
      freight: [(item.unchanged ? item.freight : item.replaces)?.id],
      value: item.replacesValue,
    });
    comparison.equal(`inbox: ${item.stage} runs`, replaced, stage?.runs ?? '');
  }
}

/** Checks the commits that the step's new pull requests list. */
export async function checkPullRequests(comparison: Comparison) {
  const { git, service } = comparison.world;
  const { runs } = comparison.stages.find(({ name }) => name === 'prod')!;
  const newestFirst = [...(service.builds.at(-1)?.commits ?? [])].reverse();
  for (const pull of git.github.repo.pulls.slice(
    comparison.step.earlierPulls,
  )) {
    const { image } = await git.render('prod', pull.sha);
    comparison.equal(
      `pull request: "${pull.title}" lists`,
      newestFirst.filter(({ subject }) =>
        pull.body?.replaceAll('\\', '').includes(subject),
      ),
      service.changes(runs, service.versionOf(image))?.commits ?? [],
    );
  }
}

function describe(changes: {
  direction: string;
  commits: Array<{ subject: string }>;
}) {
  return changes.commits.map(it => `${changes.direction}: ${it.subject}`);
}
