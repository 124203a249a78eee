import { Comparison } from './Comparison';

export async function checkVersionSearch(comparison: Comparison) {
  const { world, knownStages: stages } = comparison;
  for (const { version } of world.service.builds) {
    const { items } = await world.client.findVersions({ search: version });
    const places = items.flatMap(hit => hit.freight).flatMap(it => it.places);
    for (const { name, runs, expected } of stages) {
      const here = places.filter(({ stage }) => stage === name);
      const subject = `version search: ${version} in ${name}`;
      const isRunning = here.some(({ state }) => state === 'runs');
      comparison.equal(`${subject} runs`, isRunning, runs === version);
      if (expected.revertedByHand === version) {
        const isMarked = here.some(place => place.rolledBackByHand);
        comparison.equal(`${subject} was rolled back by hand`, isMarked, true);
      }
    }
  }
}

export async function checkCommitSearch(comparison: Comparison) {
  const { client, service } = comparison.world;
  for (const commit of service.builds.at(-1)?.commits ?? []) {
    const { items } = await client.findCommits({ search: commit.hash });
    for (const stage of comparison.stages) {
      const found = items[0]?.stages.find(it => it.stage === stage.name)?.state;
      const build = service.buildOf(stage.runs);
      const subject = `commit search: "${commit.subject}" in ${stage.name}`;
      if (build && comparison.knownStages.includes(stage)) {
        const isIncluded = build.commits.includes(commit);
        comparison.equal(subject, found, isIncluded ? 'included' : 'missing');
      } else {
        comparison.match(subject, String(found), /^(unknown|missing)$/);
      }
    }
  }
}
