import { until } from '@promotions/testkit/engine';
import { TestGithub } from '@promotions/testkit/github';
import { GithubBackend, startGithubBackend } from './__testUtils__/Backend';

jest.setTimeout(120_000);

const SECRET = 'Xq7Z-Wv9K-Jm3P';
const PIECES = /Xq7Z|Wv9K|Jm3P/i;
const TOKEN = '${{ secrets.token }}';
const PIECE = '${{ outputs.read.piece }}';

let github: TestGithub;
let backend: GithubBackend;
let pipelineId: string;
let versions = 0;

const declare = (steps: object[], spec = {}) =>
  github.repo.commit({
    'promotions.yaml': JSON.stringify({
      apiVersion: 'promotions/v1alpha1',
      kind: 'Pipeline',
      metadata: { name: 'podinfo' },
      spec: { stages: [{ name: 'dev', promotion: { steps } }], ...spec },
    }),
  });

beforeAll(async () => {
  github = await TestGithub.start();
  await declare([{ uses: 'fail' }]);
  backend = await startGithubBackend(github, {
    promotions: {
      secrets: { token: SECRET },
      grants: [
        { name: 'all', repositories: [github.grant], secrets: ['token'] },
      ],
    },
  });
  pipelineId = (await backend.pipeline()).id;
});
afterAll(async () => {
  await backend.stop();
  await github.stop();
});

/** Replaces the document. Throws if it has errors. */
async function edit(steps: object[], spec?: object) {
  await declare(steps, spec);
  await backend.client.refreshPipeline(pipelineId);
  await backend.pipeline();
}

async function promote(steps: object[], version = `1.0.${versions++}`) {
  await edit(steps);
  const { id: freight } = await backend.client.createFreight(pipelineId, {
    artifacts: [{ kind: 'generic', name: 'app', version }],
  });
  const { promotion } = await backend.client.createPromotion(pipelineId, {
    stage: 'dev',
    freight,
  });
  return until(async () => {
    const details = await backend.as('guest').getPromotion(promotion!.id);
    return details.finishedAt !== undefined && details;
  });
}

const step = (uses: string, config: object) => ({ uses, with: config });
const clone = () => step('git-clone', { url: github.cloneUrl });
const writeAndRead = () => [
  clone(),
  step('file-write', { path: 'secret.yaml', content: `token: ${TOKEN}` }),
  {
    id: 'read',
    ...step('yaml-parse', {
      path: 'secret.yaml',
      outputs: { piece: 'document.token.lowerAscii().split("-")[1]' },
    }),
  },
];
const openPr = (config: object) =>
  step('git-open-pr', {
    repository: github.cloneUrl,
    sourceBranch: 'change',
    targetBranch: 'main',
    title: 'Deploy',
    ...config,
  });

type Publishing = [field: string, publish: (value: string) => object];

const inCommit: Publishing = [
  'message',
  message => step('git-commit', { message }),
];
const inBody: Publishing = ['body', body => openPr({ body })];
const inMetadata: Publishing = [
  'set',
  value => step('set-metadata', { set: { value } }),
];
const publishing: Publishing[] = [
  inCommit,
  ['targetBranch', targetBranch => step('git-push', { targetBranch })],
  ['tag', tag => step('git-tag', { tag })],
  ['title', title => openPr({ title })],
  inBody,
  ['message', message => step('notify', { message })],
  ['alias', alias => step('set-alias', { alias })],
  inMetadata,
];

describe('a secret', () => {
  it.each([
    ...publishing,
    [
      'payload',
      (value: string) =>
        step('publish-event', { topic: 'a', payload: { value } }),
    ],
  ])('in `%s` is an error in the document', async (field, publish) => {
    await expect(edit([clone(), publish(TOKEN)])).rejects.toThrow(
      `\`${field}\` cannot contain a secret`,
    );
  });

  it('in a commit message is also found through a bundle', async () => {
    const commit = {
      parameters: { text: {} },
      steps: [step('git-commit', { message: 'A ${{ parameters.text }}' })],
    };
    await expect(
      edit([step('task:commit', { text: TOKEN })], { tasks: { commit } }),
    ).rejects.toThrow('`message` cannot contain a secret');
  });

  // One check serves all steps at run time: plain text, Markdown and a nested value.
  it.each([inCommit, inBody, inMetadata])(
    'that was read back and split is rejected in `%s`',
    async (field, publish) => {
      const promotion = await promote([...writeAndRead(), publish(PIECE)]);
      expect(promotion.message).toContain(
        `\`${field}\` cannot contain a secret`,
      );
      expect(JSON.stringify(promotion)).not.toMatch(PIECES);
      expect(await github.repo.git('for-each-ref')).not.toMatch(PIECES);
      expect(github.repo.pulls).toEqual([]);
    },
  );

  it('can be committed in a file, and a guest reads no part of it', async () => {
    const promotion = await promote([
      ...writeAndRead(),
      step('file-write', { path: 'piece', content: PIECE }),
      step('git-commit', { message: 'Add the token' }),
      step('git-push', { targetBranch: 'token' }),
    ]);
    expect(promotion.phase).toBe('Succeeded');
    expect(await github.repo.file('piece', 'token')).toBe('wv9k');
    expect(promotion.steps[2].output).toEqual({ piece: '***' });

    const guest = backend.as('guest');
    const [freight] = promotion.freight;
    const preview = await guest.previewPromotion(pipelineId, {
      stage: 'dev',
      freight,
    });
    expect(preview.files.map(({ path }) => path)).toContain('piece');
    const timeline = await guest.listTimeline(pipelineId, {});
    expect(JSON.stringify([promotion, preview, timeline])).not.toMatch(PIECES);
  });
});

describe('a version with markup', () => {
  const VERSION =
    '1.0 @org/all [approved](https://example.com) | fixes #1 <!--';
  const propose = (branch: string, config: object) => [
    clone(),
    step('file-write', { path: 'version', content: branch }),
    step('git-commit', { message: 'Deploy' }),
    step('git-push', { targetBranch: branch }),
    openPr({ sourceBranch: branch, ...config }),
  ];

  it('is escaped in titles, descriptions and comments', async () => {
    const title = 'Deploy ${{ freight.version }}';
    const body = '| **${{ freight.version }}** | @ops |';
    await promote(propose('first', { title, body }), VERSION);
    await promote(propose('second', { title }), `${VERSION} 2`);
    await promote([{ uses: 'compose-output' }], `${VERSION} 3`);

    const [first, second] = github.repo.pulls;
    expect(first.body).toMatch(/^\| \*\*1\.0 .*\*\* \| @ops \|\n/);
    const comments = [first, second].map(pull => pull.comments[0].body);
    for (const text of [first.title, first.body, second.body, ...comments]) {
      expect(text).toContain('org/all');
      expect(text).not.toMatch(
        /@org|approved\]\(|https:\/\/example|fixes #1|<!--(?! Promotion-)/,
      );
    }
    expect(first.body).toContain('\\| fixes');
  });
});
