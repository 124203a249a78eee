import { createServer, Server } from 'node:http';
import { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { listRemote } from './remote';

describe('a repository that redirects', () => {
  let server: Server;
  let url: string;
  let response: { status: number; location?: string };
  let requests: string[];

  beforeAll(async () => {
    server = createServer((req, res) => {
      requests.push(req.url ?? '');
      const { status, location } = response;
      res.writeHead(status, location ? { location } : {}).end();
    });
    await new Promise<void>(done => server.listen(0, 'localhost', done));
    const { port } = server.address() as AddressInfo;
    url = `http://localhost:${port}/old.git`;
  });

  beforeEach(() => {
    requests = [];
  });

  afterAll(async () => {
    server.closeAllConnections();
    await new Promise(done => server.close(done));
  });

  const listRefs = () => listRemote({ url }, [], { cwd: tmpdir() });

  it.each([301, 308])(
    'reports the new URL on %i without following it',
    async status => {
      const target = url.replace('old', 'team/new');
      response = {
        status,
        location: `${target}/info/refs?service=git-upload-pack`,
      };
      await expect(listRefs()).rejects.toMatchObject({
        message: 'old has moved to team/new. Use its new URL.',
        terminal: true,
      });
      expect(requests.filter(path => !path.startsWith('/old.git'))).toEqual([]);
    },
  );

  it('reports a move without a location', async () => {
    response = { status: 301 };
    await expect(listRefs()).rejects.toThrow('old has moved. Use its new URL.');
  });

  it('does not reveal the host that it moved to', async () => {
    const location = url.replace('localhost', '127.0.0.1');
    response = { status: 301, location };
    await expect(listRefs()).rejects.toThrow(
      'old has moved to old on another host. Use its new URL.',
    );
  });

  it('suggests that a temporary redirect is a login page', async () => {
    response = { status: 302, location: '/users/sign_in?secret=1' };
    await expect(listRefs()).rejects.toMatchObject({
      message: expect.stringMatching(
        /redirects to users\/sign_in, and redirects are not followed\. .* grant's credentials/,
      ),
      terminal: true,
    });
  });
});
