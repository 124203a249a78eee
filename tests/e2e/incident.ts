import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { Demo, until } from './Demo';
import { withClone } from './git';
import {
  callOrThrow,
  REPOSITORY,
  stageAfter,
  TestPipeline,
} from './TestPipeline';

const SUBJECTS = ['Show saved items', 'Cache prices', 'Share a list'];

/**
 * A component whose production went from 1.0.0 to 1.1.0, and is now unhealthy
 * and frozen. 1.2.0 has not reached staging.
 */
export async function createIncident(
  demo: Demo,
  name: string,
  ...moreStages: object[]
) {
  const pipeline = await TestPipeline.create(demo, name, [
    stageAfter([], 'staging'),
    stageAfter(['staging'], 'prod', {
      healthy: ['Healthy'],
      links: [
        { title: 'Dashboard', url: `https://grafana.example.com/d/${name}` },
      ],
    }),
    ...moreStages,
  ]);
  const reportHealth = (status: string, message: string) =>
    callOrThrow(
      demo,
      'sam',
      `/pipelines/${pipeline.id}/stages/prod/conditions/Healthy`,
      { method: 'PUT', body: { status, message } },
    );
  const versions: string[] = [];
  for (const [minor, subject] of SUBJECTS.entries()) {
    const commit = await withClone(demo, REPOSITORY, async clone => {
      const author = '--author=Ada Owner <ada@example.com>';
      await clone.git('commit', '--allow-empty', author, '-qm', subject);
      await clone.git('push', '-q');
      return clone.git('rev-parse', 'HEAD');
    });
    versions.push(
      await pipeline.addVersion(`1.${minor}.0`, {
        kind: 'commit',
        repository: `${demo.gitUrl}/git/${REPOSITORY}.git`,
        commit,
        tag: `1.${minor}.0`,
        subject,
      }),
    );
  }
  const [good, bad, next] = versions;
  for (const freight of [good, bad]) {
    await pipeline.ship(freight, 'staging');
    await pipeline.ship(freight, 'prod', 'Progressing');
    await until(`prod of ${name} is healthy`, async () => {
      await reportHealth('True', 'HTTP 200');
      const { run }: BoardStage = await demo.stage(name, 'prod');
      return run?.state === 'Succeeded';
    });
  }
  await reportHealth('False', 'HTTP 503');
  await callOrThrow(demo, 'sam', '/freezes', {
    body: {
      name: `year-end-${name}`,
      title: 'Year end',
      reason: 'Few people are on call.',
      stages: ['prod'],
      entities: { 'metadata.name': name },
      windows: [
        {
          from: new Date().toISOString(),
          to: new Date(Date.now() + 6 * 24 * 60 * 60_000).toISOString(),
        },
      ],
    },
  });
  return { pipeline, good, next };
}
