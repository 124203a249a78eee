import { ConfigReader } from '@backstage/config';
import { networkFetch } from '@promotions/backstage-plugin-promotions-node/internal';
import {
  NO_NETWORK_SETTINGS,
  setEnvironment,
  TestServer,
} from '@promotions/testkit/net';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { awsCredentials } from './awsCredentials';

const accountId = '111111111111';
const mainAccount = { accessKeyId: 'MAIN', secretAccessKey: 'secret' };
const RESULT = `<Account>${accountId}</Account><Credentials><AccessKeyId>ROLE</AccessKeyId><SecretAccessKey>s</SecretAccessKey></Credentials>`;

/** Simulates STS. */
let sts: TestServer;
let folder: string;
let restore: () => void;

beforeAll(async () => {
  sts = await TestServer.start(({ body }) => {
    const action = new URLSearchParams(body).get('Action');
    return {
      body: `<${action}Response><${action}Result>${RESULT}</${action}Result></${action}Response>`,
    };
  });
  folder = await mkdtemp(join(tmpdir(), 'promotions-aws-'));
  await writeFile(join(folder, 'token'), 'web-identity');
  restore = setEnvironment({
    ...NO_NETWORK_SETTINGS,
    AWS_ENDPOINT_URL: sts.url,
    AWS_ENDPOINT_URL_STS: sts.url,
    AWS_EC2_METADATA_DISABLED: 'true',
    AWS_CONFIG_FILE: join(folder, 'config'),
    AWS_SHARED_CREDENTIALS_FILE: join(folder, 'credentials'),
  });
});

afterAll(async () => {
  restore();
  await sts.stop();
  await rm(folder, { recursive: true });
});

async function resolve(aws: object, account = accountId) {
  const send = jest.fn(networkFetch);
  const config = new ConfigReader({ aws: { mainAccount, ...aws } });
  const { accessKeyId } = await awsCredentials(config, account, send);
  const actions = send.mock.calls.map(([, init]) =>
    new URLSearchParams(String(init?.body)).get('Action'),
  );
  return [accessKeyId, ...actions];
}

describe('calls STS with the client that follows the proxy settings', () => {
  const role = { accountId, roleName: 'reader' };

  it('to assume a role', async () => {
    expect(await resolve({ accounts: [role] })).toEqual(['ROLE', 'AssumeRole']);
  });

  it('to assume a role with a web identity', async () => {
    const webIdentityTokenFile = join(folder, 'token');
    expect(
      await resolve({ accounts: [{ ...role, webIdentityTokenFile }] }),
    ).toEqual(['ROLE', 'AssumeRoleWithWebIdentity']);
  });
});

it('uses the main account for a registry in an account that is not configured', async () => {
  expect(await resolve({}, '222222222222')).toEqual(['MAIN']);
});
