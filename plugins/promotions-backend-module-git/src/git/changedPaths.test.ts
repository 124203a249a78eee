import { BareRemote, git } from '@promotions/testkit/git';
import { runStep } from '../__testUtils__/Flow';
import { findMergeRefusal, assertMayPush } from './changedPaths';
import { WorkRepository } from './WorkRepository';

describe('a merge into a partly owned branch', () => {
  let remote: BareRemote;

  beforeEach(async () => {
    remote = await BareRemote.start({}, { 'dev/a': '1', 'prod/a': '1' });
  });

  afterEach(() => remote.stop());

  it.each([
    ['dev/a', true],
    ['prod/a', false],
  ])('that changes %s is allowed: %s', async (path, isAllowed) => {
    const head = await remote.commit('Propose', { [path]: '2' }, 'proposed');
    await remote.commit('Meanwhile', { 'prod/b': '1' }, 'main');
    const access = {
      url: remote.url,
      refusal: ({ paths }: { paths?: readonly string[] }) =>
        paths?.every(each => !each.startsWith('prod/'))
          ? undefined
          : 'It belongs to production.',
    };
    const refusal = await findMergeRefusal(
      access,
      { targetBranch: 'main', head },
      new AbortController().signal,
    );
    expect(refusal).toBe(isAllowed ? undefined : 'It belongs to production.');
  });
});

it('a push counts file modes, symbolic links and hidden submodules', async () => {
  const remote = await BareRemote.start(
    {},
    {
      script: '1',
      link: '1',
      '.gitmodules': '[submodule "lib"]\npath = lib\nurl = ./a\nignore = all\n',
    },
  );
  try {
    const workDir = remote.workDir();
    await runStep('git-clone', { url: remote.url }, { workDir });
    const repository = await WorkRepository.open({ workDir, path: '.' }, {});
    const identity = [
      '-c',
      'user.name=Dev',
      '-c',
      'user.email=dev@example.com',
    ];
    const run = async (...args: string[]) =>
      (await git([...identity, ...args], { cwd: workDir })).trim();
    const { base } = repository;
    const blob = await run('rev-parse', 'HEAD:script');
    await run(
      'update-index',
      '--add',
      '--cacheinfo',
      `100755,${blob},script`,
      '--cacheinfo',
      `120000,${blob},link`,
      '--cacheinfo',
      `160000,${base},lib`,
    );
    await run('commit', '--message', 'Change');
    const push = { ref: 'main', remote: base, tip: await repository.head() };

    await expect(
      assertMayPush(
        { url: remote.url, refusal: ({ paths }) => `Refused ${paths}` },
        repository,
        push,
      ),
    ).rejects.toThrow('Refused lib,link,script');
  } finally {
    await remote.stop();
  }
});
