import { createTestApi } from '@promotions/testkit/api';
import { describeSqlite } from '@promotions/testkit/databases';
import { pipeline, stage } from '@promotions/testkit/fixtures';

const REPOSITORIES = ['example.com/api', 'example.com/worker'];

describeSqlite('a version that a caller creates', databases => {
  it('needs an artifact for each subscription', async () => {
    const subscriptions = REPOSITORIES.map(repository => ({
      uses: 'image',
      config: { repository },
    }));
    const { call, id } = await createTestApi(await databases.create(), {
      pipeline: pipeline({
        origins: [{ name: 'app', creation: 'Manual', subscriptions }],
        stages: [stage('dev')],
      }),
    });
    const create = (repositories: string[]) =>
      call('post', `/pipelines/${id}/freight`).send({
        artifacts: repositories.map(repository => ({
          kind: 'image',
          repository,
          tag: '1.0.0',
        })),
      });

    const { body } = await create(REPOSITORIES.slice(1)).expect(400);

    expect(body.error.message).toContain(
      'subscribes to example.com/api and example.com/worker, but the version has 1 of 2 image artifacts',
    );
    await create(REPOSITORIES).expect(201);
  });

  it('needs a commit of the subscribed repository', async () => {
    const url = 'https://example.com/config.git';
    const { call, id } = await createTestApi(await databases.create(), {
      pipeline: pipeline({
        origins: [
          {
            name: 'app',
            creation: 'Manual',
            subscriptions: [
              { uses: 'image', config: { repository: REPOSITORIES[0] } },
              { uses: 'git', config: { url } },
            ],
          },
        ],
        stages: [stage('dev')],
      }),
    });
    const create = (repository: string) =>
      call('post', `/pipelines/${id}/freight`).send({
        artifacts: [
          { kind: 'image', repository: REPOSITORIES[0], tag: '1.0.0' },
          { kind: 'commit', repository, commit: 'a'.repeat(40) },
        ],
      });

    const { body } = await create('https://example.com/source').expect(400);

    expect(body.error.message).toContain('0 of 1 commit artifacts');
    await create('https://example.com/config').expect(201);
  });
});
