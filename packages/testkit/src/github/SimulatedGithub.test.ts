import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { GitServer } from '../git';
import { commitIn, git } from '../git/bareRepository';
import { SimulatedGithub } from './SimulatedGithub';

const API = '/api/v3/repos/git/deploy/pulls';
const PAGE = '/git/deploy/pull/1';

describe('a pull request of the simulated GitHub', () => {
  let root: string;
  let bare: string;
  let server: GitServer;
  let github: SimulatedGithub;

  async function start() {
    server = new GitServer({
      root,
      forge: (req, res) => github.serve(req, res),
    });
    await server.start();
    github = new SimulatedGithub({
      repositories: server.repositories,
      webUrl: server.baseUrl,
      persist: true,
    });
  }

  async function send(path: string, method = 'GET', body?: object) {
    const response = await fetch(`${server.baseUrl}${path}`, {
      method,
      body: JSON.stringify(body),
    });
    return response.text();
  }

  const commit = (text: string, branch: string, base?: string) =>
    commitIn(bare, { base, branch, files: { a: text }, message: text });

  beforeEach(async () => {
    root = await mkdtemp(join(tmpdir(), 'github-'));
    await start();
    await server.repositories.create('deploy');
    bare = server.repositories.directory('deploy');
    await commit('old', 'main');
    await commit('new', 'change', 'main');
    await send(API, 'POST', { title: '<b>', head: 'change', base: 'main' });
  });

  afterEach(async () => {
    await server.stop();
    await rm(root, { recursive: true, force: true });
  });

  it('survives a restart, and is merged once by two concurrent requests', async () => {
    await server.stop();
    await start();
    expect(await send(PAGE)).toContain('#1: &lt;b&gt;');
    for (const text of await Promise.all(
      [1, 2].map(() => send(PAGE, 'POST')),
    )) {
      expect(text).toContain('is merged');
    }
    expect(await git(bare, 'show', 'main:a')).toBe('new');
    expect(JSON.parse(await send(`${API}/1`))).toMatchObject({
      merged: true,
      merge_commit_sha: await git(bare, 'rev-list', '--merges', 'main'),
    });
  });

  it('is merged despite a concurrent push to its base', async () => {
    await commitIn(bare, {
      base: 'main',
      branch: 'staging',
      files: { b: 'staged' },
      message: 'Stage',
    });
    await mkdir(join(bare, 'hooks'), { recursive: true });
    await writeFile(
      join(bare, 'hooks/update'),
      '#!/bin/sh\ngit update-ref refs/heads/main staging\n',
      { mode: 0o755 },
    );
    expect(await send(PAGE, 'POST')).toContain('is merged');
    expect(await git(bare, 'show', 'main:a')).toBe('new');
    expect(await git(bare, 'show', 'main:b')).toBe('staged');
  });

  it('is not merged when it conflicts or is closed', async () => {
    await commit('other', 'main', 'main');
    expect(await send(PAGE, 'POST')).toContain('conflicts with "main"');
    await send(`${API}/1`, 'PATCH', { state: 'closed' });
    expect(await send(PAGE, 'POST')).toContain('is closed');
    expect(await send(PAGE)).not.toContain('<button');
  });

  it('shows its description, and no merge button while it is a draft', async () => {
    await commit('newer', 'draft', 'main');
    const pull = {
      title: 'Draft',
      body: 'Frozen',
      head: 'draft',
      base: 'main',
    };
    await send(API, 'POST', { ...pull, draft: true });
    const page = await send('/git/deploy/pull/2');
    expect(page).toContain('<pre>Frozen</pre>');
    expect(page).not.toContain('<button');
  });

  it('is read from the file of an earlier version, and merged through the API', async () => {
    const stored = {
      number: 1,
      title: 'Old',
      body: '',
      head: 'change',
      base: 'main',
      sha: await git(bare, 'rev-parse', 'change'),
      state: 'open',
      draft: false,
      comments: [{ id: 1, body: 'A comment' }],
    };
    await writeFile(join(bare, 'pulls.json'), JSON.stringify([stored]));
    expect(await send(PAGE)).toContain('A comment');
    expect(JSON.parse(await send(`${API}/1/merge`, 'PUT'))).toMatchObject({
      merged: true,
      sha: await git(bare, 'rev-parse', 'main'),
    });
    expect(await send(PAGE)).toContain('Merged as');
  });

  it("links to its commit at GitHub's URL", async () => {
    const hash = await git(bare, 'rev-parse', 'change');
    expect(await send(`/git/deploy/commit/${hash}`)).toContain('<ins>+new');
  });

  it('reports a missing pull request or a corrupt file', async () => {
    expect(await send(`${PAGE}0`)).toContain('no pull request #10');
    await writeFile(join(bare, 'pulls.json'), '[');
    expect(await send(`${API}/1`)).toContain('pulls.json cannot be read');
  });
});
