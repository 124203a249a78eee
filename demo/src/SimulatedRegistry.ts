import { writeJson } from '@promotions/testkit/files';
import { readBody, sendJson } from '@promotions/testkit/http';
import { hash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { IncomingMessage, ServerResponse } from 'node:http';

const ROUTE = /^\/v2\/(.+)\/(tags|manifests|blobs)\/(.+)$/;

interface Contents {
  /** Manifests and blobs by digest. */
  objects: Record<string, { type: string; body: string }>;
  /** Digests by `<repository>:<tag>`. */
  tags: Record<string, string>;
}

/** Serves the part of the OCI distribution API that pushes, lists and pulls small images. */
export class SimulatedRegistry {
  readonly #contents: Contents;
  #saving = Promise.resolve();

  /** @param file - in which the images are persisted */
  constructor(private readonly file: string) {
    this.#contents = existsSync(file)
      ? JSON.parse(readFileSync(file, 'utf8'))
      : { objects: {}, tags: {} };
  }

  async serve(req: IncomingMessage, res: ServerResponse): Promise<void> {
    const [path] = (req.url ?? '').split('?');
    const [, repository, kind, reference] =
      ROUTE.exec(decodeURIComponent(path)) ?? [];
    const tag = `${repository}:${reference}`;
    if (kind === 'tags') {
      sendJson(res, 200, { name: repository, tags: this.#list(repository) });
    } else if (kind && req.method === 'POST') {
      res.writeHead(202, { Location: path }).end();
    } else if (kind && req.method === 'PUT') {
      const isTagged = kind === 'manifests' && !reference.includes(':');
      await this.#store(req, isTagged ? tag : undefined);
      res.writeHead(201).end();
    } else {
      this.#send(res, this.#contents.tags[tag] ?? reference);
    }
  }

  #list(repository: string): string[] {
    return Object.keys(this.#contents.tags)
      .filter(key => key.startsWith(`${repository}:`))
      .map(key => key.slice(repository.length + 1));
  }

  async #store(req: IncomingMessage, tag?: string): Promise<void> {
    const body = await readBody(req);
    const digest = `sha256:${hash('sha256', body)}`;
    const { 'content-type': type = 'application/octet-stream' } = req.headers;
    this.#contents.objects[digest] = { type, body };
    if (tag) {
      this.#contents.tags[tag] = digest;
    }
    this.#saving = this.#saving.then(() =>
      writeJson(this.file, this.#contents),
    );
    await this.#saving;
  }

  #send(res: ServerResponse, digest: string): void {
    const { objects } = this.#contents;
    if (!Object.hasOwn(objects, digest)) {
      const message = 'Not found in the simulated registry.';
      sendJson(res, 404, { errors: [{ code: 'MANIFEST_UNKNOWN', message }] });
      return;
    }
    const { type, body } = objects[digest];
    res.writeHead(200, {
      'Content-Type': type,
      'Content-Length': Buffer.byteLength(body),
      'Docker-Content-Digest': digest,
    });
    res.end(body);
  }
}
