import { parse, stringify } from 'yaml';
import { Demo, until } from '../Demo';
import { expectEqual, expectMatch } from '../expect';
import { withClone } from '../git';
import { Scenario } from '../Scenario';

const FILE = 'promotions.yaml';

export const environments: Scenario[] = [
  {
    name: "renaming a stage or hiding its paths does not bypass production's protection",
    releaseOnly: true,
    async run({ demo, person }) {
      const { id } = await demo.pipeline('podinfo');
      const ada = await person('ada');
      const freight = await verifiedInStaging(demo, id);
      const good = await withClone(demo, 'podinfo', clone => clone.read(FILE));
      const prod = (await demo.stage('podinfo', 'prod')).current[0]?.freight;

      // The same steps under another stage name.
      await change(demo, renameProd(good, 'prod/values.yaml'));
      const live = await until('the stage is renamed', () =>
        demo.stage('podinfo', 'live'),
      );
      expectEqual(live.environment.name, 'production', 'the environment');
      await ada.openPromotions('podinfo');
      const card = ada.stage('live');
      await card.getByText('Production', { exact: true }).waitFor();
      await card.getByText(/Contact:/).waitFor();
      const refused = await demo.api('ada', `/pipelines/${id}/promotions`, {
        body: { stage: 'live', freight },
      });
      expectEqual(refused.status, 403, 'status for the renamed stage');
      expectMatch(
        refused.body.error.message,
        /environment Production\. Its owners are release-managers and sre\./,
      );

      // A path that is known only at promotion time.
      await change(
        demo,
        renameProd(
          good,
          `\${{ freight.origin == 'app' ? 'prod' : 'dev' }}/values.yaml`,
        ),
      );
      await until('the stage hides where it writes', async () => {
        const { environment } = await demo.stage('podinfo', 'live');
        return environment === undefined;
      });
      const { status, body } = await demo.api(
        'ada',
        `/pipelines/${id}/promotions`,
        { body: { stage: 'live', freight } },
      );
      expectEqual(status, 201, 'status for the stage of no environment');
      const ended = await until('the promotion has ended', async () => {
        const found = await demo.api('ada', `/promotions/${body.promotion.id}`);
        return found.body.finishedAt && found.body;
      });
      expectMatch(
        ended.message,
        /prod\/values\.yaml in .* belongs to the environment Production/,
      );
      await withClone(demo, 'podinfo-deploy', async clone => {
        const log = await clone.git('log', '--format=%B');
        expectEqual(
          log.includes(body.promotion.id),
          false,
          'a commit of the promotion',
        );
      });

      await change(demo, good);
      const after = await until('the stage has its name again', () =>
        demo.stage('podinfo', 'prod'),
      );
      expectEqual(after.current[0]?.freight, prod, 'what production runs');
    },
  },
];

/**
 * Returns freight that is not in production, and that only the environment's
 * rules block.
 */
async function verifiedInStaging(demo: Demo, id: string): Promise<string> {
  const newest = async (stage: string) => {
    const { freight } = await demo.board('podinfo');
    const { id: found, status } = freight[0] ?? {};
    return status?.verifiedIn[stage] && !status.currentlyIn.prod && found;
  };
  if (!(await newest('staging'))) {
    if (!(await newest('dev'))) {
      await demo.release('podinfo');
    }
    const freight = await until('new freight in dev', () => newest('dev'));
    const body = { stage: 'staging', freight };
    await demo.api('rita', `/pipelines/${id}/promotions`, { body });
  }
  return until('the freight in staging', () => newest('staging'));
}

/** Renames the last stage to `live`, and lets it write to the path. */
function renameProd(text: string, path: string): string {
  const document = parse(text);
  const { stages, promotion } = document.spec;
  Object.assign(stages.at(-1), {
    name: 'live',
    // Their URL contains the stage's name.
    conditions: [],
    healthy: [],
    promotion: { update: { ...promotion.update, path } },
  });
  return stringify(document);
}

async function change(demo: Demo, text: string): Promise<void> {
  await withClone(demo, 'podinfo', async clone => {
    await clone.write(FILE, text);
    await clone.git('commit', '-qam', 'Change the pipeline');
    await clone.git('push', '-q');
  });
}
