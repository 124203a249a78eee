import { mockServices } from '@backstage/backend-test-utils';
import { ConfigReader } from '@backstage/config';
import { JsonObject } from '@backstage/types';
import { Keyring } from '@promotions/testkit/git';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeCommit } from '../git/commitObject';
import { createTagObject } from '../git/tagObject';
import { WorkRepository } from '../git/WorkRepository';
import { readCommitters } from './committers';

const URL = 'https://git.corp.test/deploy.git';
const DATE = '2024-05-06T07:08:09Z';
const passphrase = 'open sesame';

let keyring: Keyring;
let workDir: string;
let keys: Record<'gpg' | 'gpgEncrypted' | 'ssh' | 'sshEncrypted', string>;
const repositories = new Map<string, WorkRepository>();
const logger = mockServices.logger.mock();

const committersWith = (git: JsonObject, integrations: JsonObject = {}) =>
  readCommitters(
    new ConfigReader({ promotions: { git }, integrations }),
    logger,
  );
const committerWith = (entry: JsonObject) =>
  committersWith({ signing: [entry] })(URL);

/** Signs a commit and a tag, and verifies both with git. */
async function signAndVerify(entry: JsonObject, format = 'sha1', date = DATE) {
  const repository = repositories.get(format)!;
  const committer = await committerWith(entry);
  const tree = await repository.output(['mktree']);
  const identity = `Zoë <z@example.com> ${Date.parse(date) / 1000} +0000`;
  const commit = await writeCommit(
    repository,
    `tree ${tree}\nauthor ${identity}\ncommitter ${identity}\n\nGrüße\r\n\nbody \n`,
    committer,
  );
  const tag = await createTagObject(repository, {
    tag: 'v1',
    message: 'Grüße',
    tagger: committer,
    commit,
    date,
  });
  await keyring.git(repository.directory, 'verify-commit', commit);
  await keyring.git(repository.directory, 'verify-tag', tag);
  return { commit, tag };
}

beforeAll(async () => {
  keyring = await Keyring.create();
  workDir = await mkdtemp(join(tmpdir(), 'promotions-signing-'));
  keys = {
    gpg: await keyring.gpgKey('bot@example.com', { algorithm: 'rsa2048' }),
    gpgEncrypted: await keyring.gpgKey('safe@example.com', { passphrase }),
    ssh: await keyring.sshKey(['-t', 'rsa', '-b', '2048']),
    sshEncrypted: await keyring.sshKey(undefined, passphrase),
  };
  for (const format of ['sha1', 'sha256'] as const) {
    const state = { key: format, url: URL, rebuilt: false, format };
    const location = { workDir, path: format };
    repositories.set(format, await WorkRepository.create(location, state, {}));
  }
});

afterAll(async () => {
  await keyring?.remove();
  await rm(workDir, { recursive: true, force: true });
});

describe('signatures that git verifies', () => {
  it.each(['gpg', 'gpgEncrypted', 'ssh', 'sshEncrypted'] as const)(
    'are the same on a retry with the key %s',
    async name => {
      const entry = { key: keys[name], passphrase };
      expect(await signAndVerify(entry)).toEqual(await signAndVerify(entry));
    },
  );

  it.each(['256', '384', '521'])('work with ECDSA P-%s', async bits => {
    const key = await keyring.sshKey(['-t', 'ecdsa', '-b', bits]);
    expect((await signAndVerify({ key })).commit).toHaveLength(40);
  });

  it('work in a SHA-256 repository, and with a key on one line', async () => {
    const key = keys.gpg.replaceAll('\n', '\\n');
    expect((await signAndVerify({ key }, 'sha256')).commit).toHaveLength(64);
  });

  it('work for a promotion that is older than the key', async () => {
    const date = '2019-01-01T00:00:00Z';
    const { commit } = await signAndVerify({ key: keys.gpg }, 'sha1', date);
    expect(commit).toHaveLength(40);
  });
});

describe('an unusable key', () => {
  it.each(['gpgEncrypted', 'sshEncrypted'] as const)(
    'is explained without quoting it: %s',
    async name => {
      const key = keys[name];
      await expect(committerWith({ key })).rejects.toMatchObject({
        terminal: true,
        message:
          'Signing failed. The key in `promotions.git.signing[0].key` is encrypted. Set `passphrase` in `promotions.git.signing`.',
      });
      await expect(committerWith({ key, passphrase: 'no' })).rejects.toThrow(
        'cannot be decrypted',
      );
      await expect(committerWith({ key: key.slice(0, 200) })).rejects.toThrow(
        'is not a valid GPG or SSH private key',
      );
    },
  );

  it('is explained if it has expired', async () => {
    const key = await keyring.gpgKey('old@example.com', { expires: '1d' });
    await expect(committerWith({ key })).rejects.toThrow('it is expired');
  });

  it.each([
    [[{ host: 'git.corp.test' }], 'signing[0] has no key'],
    [[{ host: 'https://git.corp.test', key: 'k' }], 'must be a hostname'],
    [[{ key: 'k' }, { key: 'k' }], 'signing[1] has the same host'],
  ])('stops the startup for %j', (signing, message) => {
    expect(() => committersWith({ signing })).toThrow(message);
  });
});

describe('the committer', () => {
  it("is chosen by host, and defaults to the GPG key's user ID", async () => {
    const committerFor = committersWith(
      {
        signing: [
          { key: keys.ssh, committer: { email: 'any@example.com' } },
          { host: 'b.corp.test', key: keys.gpgEncrypted, passphrase },
        ],
      },
      {
        gitea: ['a.corp.test', 'b.corp.test'].map(host => ({
          host,
          commitSigningKey: keys.gpg,
        })),
      },
    );
    const found = await Promise.all(
      ['a', 'b', 'c'].map(name => committerFor(`https://${name}.corp.test/x`)),
    );
    expect(found).toMatchObject([
      { name: 'Release Bot', email: 'bot@example.com' },
      { name: 'Release Bot', email: 'safe@example.com' },
      { name: 'Promotions', email: 'any@example.com' },
    ]);
  });

  it('does not sign for a host without a key', async () => {
    expect(await committerWith({ host: 'other.test', key: keys.ssh })).toEqual({
      name: 'Promotions',
      email: 'promotions@localhost',
    });
  });

  it('causes a warning if the key does not have its address', async () => {
    const committer = { email: 'other@example.com' };
    await committersWith({ committer, signing: [{ key: keys.gpg }] })(URL);
    expect(logger.warn).toHaveBeenCalledWith(
      expect.stringContaining('other@example.com is not a user ID'),
    );
  });
});
