/*
 * One host with the git server (`git http-backend`), the components' source
 * files, and a proxy that counts the requests to the registry.
 */
import { GitServer } from '@promotions/testkit/git';
import { forward } from '@promotions/testkit/http';
import { hash } from 'node:crypto';
import { serve } from './Child';
import { describeUser } from './identity';

const files = new Map<string, string>();
const registryRequests: Record<string, number> = {};
let documentRequests = 0;

export const commands = serve({
  async start(options: {
    root: string;
    host: string;
    registryUrl: string;
    keySet: object;
    users: Record<string, string[]>;
  }) {
    files.set('/auth/.well-known/jwks.json', JSON.stringify(options.keySet));
    await new GitServer({
      root: options.root,
      port: Number(options.host.split(':')[1]),
      async registry(req, res) {
        const component = req.url!.split('/')[3] ?? '';
        registryRequests[component] = (registryRequests[component] ?? 0) + 1;
        forward(req, res, options.registryUrl);
      },
      async forge(req, res) {
        if (req.url === '/auth/v1/userinfo') {
          res.end(describeUser(req, options.users));
          return true;
        }
        const file = files.get(req.url!);
        if (file === undefined) {
          return false;
        }
        documentRequests += Number(req.url!.endsWith('/promotions.yaml'));
        const etag = `"${hash('sha1', file)}"`;
        const isCurrent = req.headers['if-none-match'] === etag;
        res.writeHead(isCurrent ? 304 : 200, { etag }).end(file);
        return true;
      },
    }).start();
  },
  setFiles(entries: Array<[path: string, content: string]>) {
    entries.forEach(([path, content]) => files.set(path, content));
  },
  /** Totals since the start. Registry requests are keyed by component. */
  requests: () => ({ registryRequests, documentRequests }),
});
