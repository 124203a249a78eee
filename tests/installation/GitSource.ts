import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { createServer, Server } from 'node:http';
import { AddressInfo } from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { HttpBackend } from '@promotions/testkit/git';
import { blocksOf } from './manual';
import { NewApp } from './NewApp';
import { PackageSource } from './PackageSource';

const NAME = 'promotions.git';
const OCI = '@promotions/backstage-plugin-promotions-backend-module-oci';
/** The manual's example omits this module, which the container test needs. */
const HELM = '@promotions/backstage-plugin-promotions-backend-module-helm';

/** Serves the committed state of this repository over HTTP. */
export class GitSource implements PackageSource {
  readonly installOptions = '--no-vendor --modules oci,helm';

  private constructor(
    private readonly folder: string,
    private readonly server: Server,
    private readonly backend: HttpBackend,
  ) {}

  static async serve(repository: string): Promise<GitSource> {
    const root = fs.mkdtempSync(path.join(os.tmpdir(), 'promotions-git-'));
    execFileSync('git', [
      'clone',
      '--quiet',
      '--bare',
      repository,
      path.join(root, NAME),
    ]);
    const backend = new HttpBackend();
    const server = createServer((request, response) => {
      const { pathname, search } = new URL(request.url ?? '/', 'http://git');
      void backend.serve(request, response, {
        root,
        path: pathname,
        query: search.slice(1),
        user: 'reader',
        env: {},
      });
    });
    server.listen(0, '127.0.0.1');
    await once(server, 'listening');
    return new GitSource(root, server, backend);
  }

  async configure(app: NewApp): Promise<void> {
    const { port } = this.server.address() as AddressInfo;
    const [added] = blocksOf(
      'docs/operations/install-options.md',
      'From git',
      'json',
    );
    const { resolutions } = JSON.parse(
      added.replace(/https:[^#"]*\.git/g, `http://127.0.0.1:${port}/${NAME}`),
    );
    const manifest = JSON.parse(app.read('package.json'));
    Object.assign(manifest.resolutions, resolutions, {
      [HELM]: resolutions[OCI].replace(OCI, HELM),
    });
    app.write('package.json', JSON.stringify(manifest, null, 2));
  }

  async stop(): Promise<void> {
    await this.backend.stop();
    this.server.closeAllConnections();
    this.server.close();
    fs.rmSync(this.folder, { recursive: true, force: true });
  }
}
