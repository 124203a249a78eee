import { DatabaseService } from '@backstage/backend-plugin-api';
import {
  BoardStage,
  PromotionDetails,
} from '@promotions/backstage-plugin-promotions-common';
import { describeSqlite } from '@promotions/testkit/databases';
import { until } from '@promotions/testkit/engine';
import {
  SimulatedRepository,
  TestGithub,
  TOKEN,
} from '@promotions/testkit/github';
import { setTimeout as sleep } from 'node:timers/promises';
import { GithubBackend, startGithubBackend } from './__testUtils__/Backend';

let github: TestGithub;
let repo: SimulatedRepository;
let backend: GithubBackend;

beforeEach(async () => {
  github = await TestGithub.start();
  repo = github.repo;
});
afterEach(async () => {
  await backend?.stop();
  await github.stop();
});

/** A document of one stage with the promotion. */
async function write(promotion: string): Promise<void> {
  const values = 'image:\n  tag: 1.0.0\n';
  await repo.commit({
    'dev/values.yaml': values,
    'eu/values.yaml': values,
    'us/values.yaml': values,
    'promotions.yaml': `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: podinfo }
spec:
  stages:
    - name: dev
      promotion: ${promotion}
`,
  });
}

const start = (promotions = {}, database?: DatabaseService) =>
  startGithubBackend(github, {
    promotions,
    database,
  });

/** A backend with the document, and the id of its pipeline. */
async function open(
  promotion: string,
  promotions = {},
  database?: DatabaseService,
): Promise<string> {
  await write(promotion);
  backend = await start(promotions, database);
  return (await backend.pipeline()).id;
}

const automatic = {
  policies: [{ name: 'all', stages: ['dev'], autoPromotion: true }],
};

const strategy = (more = '') =>
  `{ strategy: pull-request, repository: '${github.cloneUrl}', update: { path: dev/values.yaml, set: { image.tag: '\${{ freight.version }}' } }${more} }`;

const freight = (id: string, version: string) =>
  backend.client.createFreight(id, {
    artifacts: [{ kind: 'generic', name: 'app', version }],
  });

async function request(id: string, alias: string): Promise<string> {
  const { promotion } = await backend.client.createPromotion(id, {
    stage: 'dev',
    freight: alias,
  });
  return promotion!.id;
}

const promote = async (id: string, version: string) =>
  request(id, (await freight(id, version)).alias);

const ended = (promotionId: string): Promise<PromotionDetails> =>
  until(async () => {
    const details = await backend.client.getPromotion(promotionId);
    return details.finishedAt !== undefined && details;
  });

const outputOf = ({ steps }: PromotionDetails, step: string) =>
  steps.find(({ id }) => id === step)?.output;

const conditionIn = ({ conditions }: BoardStage) =>
  conditions.find(({ type }) => type === 'PullRequestOpen');

async function stage(id: string) {
  const board = await backend.client.getBoard(id);
  return board.stages[0];
}

describeSqlite('the strategy pull-request', databases => {
  it('proposes a change, waits until a person has merged it, and the freight is current', async () => {
    const id = await open(strategy());
    const promotionId = await promote(id, '2.0.0');
    const pull = await until(async () => repo.pulls[0]);
    const { alias } = (await backend.client.getPromotion(promotionId))
      .freightDetails[0];
    expect(pull).toMatchObject({
      base: 'main',
      head: `promotions/podinfo/dev/${alias}-${promotionId}`,
      title: `dev: ${alias}`,
    });
    expect(pull.body).toContain(
      `Promotes 2.0.0 (${alias}) to dev of component:default/podinfo.`,
    );
    expect(pull.body).toContain(
      `Requested by user:default/ada, see http://localhost:3000/promotions/runs/${promotionId}.`,
    );
    const proposed = await until(async () => conditionIn(await stage(id)));
    expect(proposed).toMatchObject({
      status: 'True',
      reason: 'Open',
      url: `${github.server.baseUrl}/git/deploy/pull/1`,
    });
    expect((await stage(id)).current).toEqual([]);

    const merged = await repo.merge(1);
    const details = await ended(promotionId);
    expect(details.phase).toBe('Succeeded');
    expect(outputOf(details, 'wait-for-pr')).toMatchObject({ commit: merged });
    const after = await stage(id);
    expect(conditionIn(after)).toMatchObject({
      status: 'False',
      reason: 'Merged',
    });
    expect(after.current).toMatchObject([
      { freight: details.freightDetails[0].id },
    ]);
    expect(repo.pulls).toHaveLength(1);

    const told = JSON.stringify([
      details,
      after,
      await backend.client.getPromotionLog(promotionId),
      await backend.client.listTimeline(id, {}),
    ]);
    expect(told).not.toContain(TOKEN);
  });

  it('merges by itself where it is asked to, and what is merged is in git', async () => {
    const id = await open(strategy(', merge: true'));
    const details = await ended(await promote(id, '3.0.0'));
    expect(details.phase).toBe('Succeeded');
    expect(outputOf(details, 'merge-pr')).toMatchObject({
      commit: await repo.head('main'),
    });
    expect(await repo.file('dev/values.yaml')).toContain('tag: 3.0.0');
  });

  it('fails when the request is closed, and a later promotion proposes anew', async () => {
    const id = await open(strategy());
    const first = await promote(id, '2.0.0');
    await until(async () => repo.pulls[0]);
    await repo.close(1);
    const failed = await ended(first);
    expect(failed).toMatchObject({ phase: 'Failed' });
    expect(failed.message).toContain('closed without being merged');
    expect(conditionIn(await stage(id))).toMatchObject({
      status: 'False',
      reason: 'Closed',
    });

    const [{ alias }] = failed.freightDetails;
    const second = await request(id, alias);
    await until(async () => repo.pulls[1]);
    await repo.merge(2);
    const last = await ended(second);
    expect(`${last.phase} ${last.message ?? ''}`).toBe('Succeeded ');
    expect(await repo.file('dev/values.yaml')).toContain('tag: 2.0.0');
  });

  it('goes back to what was merged before by a request of its own', async () => {
    const id = await open(strategy(', merge: true'));
    const { freightDetails } = await ended(await promote(id, '2.0.0'));
    await ended(await promote(id, '3.0.0'));
    const back = await ended(await request(id, freightDetails[0].alias));
    expect(back.phase).toBe('Succeeded');
    expect(repo.pulls).toHaveLength(3);
    expect(await repo.file('dev/values.yaml')).toContain('tag: 2.0.0');
  });

  it('is started by a policy as by a person', async () => {
    const id = await open(strategy(', merge: true'), automatic);
    const made = await freight(id, '2.0.0');
    await until(async () => (await stage(id)).current[0]);
    expect((await stage(id)).current).toMatchObject([{ freight: made.id }]);
    expect(repo.pulls).toHaveLength(1);
  });

  it('opens one request when the backend ends before it has written down that it did', async () => {
    const { database } = await databases.create();
    github.intercept = (moment, asked) =>
      moment === 'after' && asked.startsWith('POST') ? 'hang' : undefined;
    const id = await open(strategy(), {}, database);
    const promotionId = await promote(id, '2.0.0');
    await until(async () => repo.pulls[0]);
    await backend.stop();

    github.intercept = () => undefined;
    backend = await start({}, database);
    await until(async () => conditionIn(await stage(id)));
    await repo.merge(1);
    const details = await ended(promotionId);
    expect(details.phase).toBe('Succeeded');
    expect(outputOf(details, 'open-pr')).toMatchObject({ number: 1 });
    expect(repo.pulls).toHaveLength(1);
  });

  it('goes on when GitHub takes requests again', async () => {
    let busy = 2;
    github.intercept = moment =>
      moment === 'before' && busy-- > 0
        ? { status: 429, headers: { 'retry-after': '1' } }
        : undefined;
    const id = await open(strategy(', merge: true'));
    const details = await ended(await promote(id, '2.0.0'));
    expect(details.phase).toBe('Succeeded');
    expect(repo.pulls).toHaveLength(1);
  });

  it('is refused for a repository whose forge nobody speaks for', async () => {
    const elsewhere = github.cloneUrl.replace('localhost', '127.0.0.1');
    await write(strategy().replace(github.cloneUrl, elsewhere));
    backend = await start();
    const { items } = await backend.client.listPipelines({});
    expect(
      items[0].document.errors.map(({ message }) => message),
    ).toContainEqual(
      expect.stringContaining(
        `No installed module can open pull requests in ${elsewhere}.`,
      ),
    );
  });
});

describe('a newer version', () => {
  it('takes the place of one that waits for people, whose request says so', async () => {
    const id = await open(strategy());
    const first = await promote(id, '2.0.0');
    await until(async () => conditionIn(await stage(id)));
    const second = await promote(id, '3.0.0');
    expect(await ended(first)).toMatchObject({
      phase: 'Aborted',
      message: 'Superseded by 3.0.0.',
    });
    expect(repo.pulls[0]).toMatchObject({
      state: 'closed',
      comments: [
        {
          body: `Superseded by 3.0.0. See http://localhost:3000/promotions/runs/${second}.`,
        },
      ],
    });
    await until(async () => repo.pulls[1]);
    await repo.merge(2);
    const last = await ended(second);
    expect(`${last.phase} ${last.message ?? ''}`).toBe('Succeeded ');
    expect(await repo.file('dev/values.yaml')).toContain('tag: 3.0.0');
  });

  it('is promoted by a policy although a request waits', async () => {
    const id = await open(strategy(), automatic);
    await freight(id, '2.0.0');
    await until(async () => conditionIn(await stage(id)));
    await freight(id, '3.0.0');
    await until(async () => repo.pulls[1]);
    expect(repo.pulls.map(({ state }) => state)).toEqual(['closed', 'open']);
  });
});

describe('a promotion that is aborted', () => {
  it('closes its request, and says who ended it', async () => {
    const id = await open(strategy());
    const promotionId = await promote(id, '2.0.0');
    await until(async () => conditionIn(await stage(id)));
    await backend.client.abortPromotion(promotionId);
    expect(await ended(promotionId)).toMatchObject({ phase: 'Aborted' });
    expect(repo.pulls[0]).toMatchObject({
      state: 'closed',
      comments: [{ body: expect.stringMatching(/^Aborted by ada\. See /) }],
    });
    expect(conditionIn(await stage(id))).toMatchObject({
      status: 'False',
      reason: 'Closed',
    });
  });
});

describe('a promotion that does not wait for its request', () => {
  const steps = () => {
    const url = github.cloneUrl;
    return `
        steps:
          - { uses: git-clone, with: { url: '${url}', branch: main } }
          - { uses: yaml-update, with: { path: dev/values.yaml, set: { image.tag: '\${{ freight.version }}' } } }
          - { uses: git-commit, with: { message: Change } }
          - { uses: git-push, with: { targetBranch: '\${{ promotion.id }}' } }
          - uses: git-open-pr
            with: { repository: '${url}', sourceBranch: '\${{ promotion.id }}', targetBranch: main, title: Change }`;
  };
  const told = (id: string, status: string) =>
    until(async () => {
      const condition = conditionIn(await stage(id));
      return condition?.status === status && condition;
    });

  it('has the condition follow it until it is closed, and no longer', async () => {
    const id = await open(steps());
    const promotionId = await promote(id, '2.0.0');
    expect(await ended(promotionId)).toMatchObject({ phase: 'Succeeded' });
    expect(await told(id, 'True')).toMatchObject({ reason: 'Open' });
    const commit = await repo.merge(1, 'squash');
    expect(await told(id, 'False')).toMatchObject({ reason: 'Merged' });
    // By which whoever deploys it will report it.
    const details = await backend.client.getPromotion(promotionId);
    expect(details.steps.at(-1)?.left).toEqual([
      {
        revision: commit,
        repository: github.cloneUrl,
        branch: 'main',
      },
    ]);
    const asked = github.requests.length;
    await sleep(6_000);
    expect(github.requests).toHaveLength(asked);
  });

  it('has its request closed by the next one, which is followed then', async () => {
    const id = await open(steps());
    await ended(await promote(id, '2.0.0'));
    await ended(await promote(id, '3.0.0'));
    expect(repo.pulls.map(({ state }) => state)).toEqual(['closed', 'open']);
    await sleep(6_000);
    expect(await told(id, 'True')).toMatchObject({
      url: expect.stringMatching(/\/2$/),
    });
    await repo.close(2);
    expect(await told(id, 'False')).toMatchObject({ reason: 'Closed' });
  });
});

describe('one request a target', () => {
  const byTarget = () =>
    strategy(', forEachTarget: true')
      .replace('dev/values.yaml', "'${{ target.name }}/values.yaml'")
      .concat('\n      targets: [{ name: eu }, { name: us }]');

  it('are all open at once, and each counts for itself', async () => {
    const id = await open(byTarget());
    const promotionId = await promote(id, '2.0.0');
    await until(async () => repo.pulls[1]);
    expect(repo.pulls.map(({ title }) => title)).toEqual([
      expect.stringContaining('dev eu'),
      expect.stringContaining('dev us'),
    ]);
    await repo.close(2);
    await repo.merge(1);
    const details = await ended(promotionId);
    expect(details).toMatchObject({
      phase: 'Succeeded',
      message:
        "Step 'wait-for-pr@us': Pull request #2 was closed without being merged. eu succeeded.",
    });
    const { conditions, current } = await stage(id);
    expect(current).toHaveLength(1);
    expect(
      conditions
        .filter(({ type }) => type === 'PullRequestOpen')
        .map(({ target, reason }) => `${target} ${reason}`)
        .sort(),
    ).toEqual(['eu Merged', 'us Closed']);
  });
});

describe('the strategy commit', () => {
  const commit = () => strategy().replace('pull-request', 'commit');

  it('changes the branch itself, for a person', async () => {
    const id = await open(commit());
    const details = await ended(await promote(id, '2.0.0'));
    expect(details.phase).toBe('Succeeded');
    expect(outputOf(details, 'push')).toMatchObject({
      commit: await repo.head('main'),
    });
    expect(await repo.file('dev/values.yaml')).toContain('tag: 2.0.0');
  });

  it('and for a policy', async () => {
    const id = await open(commit(), automatic);
    const made = await freight(id, '2.0.0');
    await until(async () => (await stage(id)).current[0]);
    expect((await stage(id)).current).toMatchObject([{ freight: made.id }]);
    expect(await repo.file('dev/values.yaml')).toContain('tag: 2.0.0');
  });

  it('but a policy leaves it to people where it is manual', async () => {
    const id = await open(
      commit().replace(/}$/, ', manual: true }'),
      automatic,
    );
    await freight(id, '2.0.0');
    expect((await stage(id)).autoPromotion.enabled).toBe(false);
  });
});

describe('the strategy notification', () => {
  it.each([
    ['a person', {}],
    ['a policy', automatic],
  ])(
    'tells people, and the freight is current, for %s',
    async (who, policies) => {
      const id = await open(
        "{ strategy: notification, message: 'Deploy ${{ freight.alias }}', to: 'group:default/ops' }",
        policies,
      );
      const made = await freight(id, '2.0.0');
      if (who === 'a person') {
        await request(id, made.alias);
      }
      await until(async () => (await stage(id)).current[0]);
      expect((await stage(id)).current).toMatchObject([{ freight: made.id }]);
      const { items } = await backend.client.listTimeline(id, {});
      expect(items).toContainEqual(
        expect.objectContaining({
          kind: 'step.notified',
          data: expect.objectContaining({ to: 'group:default/ops' }),
        }),
      );
    },
  );
});
