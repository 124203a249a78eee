/*
 * A separate process that serves everything the backend polls: healthy
 * services, unchanged documents, and the catalog.
 */
import { createServer, IncomingMessage, ServerResponse } from 'node:http';
import { ETAG, documentOf, entityOf, nameOf } from './pipelines';

const [port, pipelines, every] = process.argv.slice(2).map(Number);
const services = { url: `http://127.0.0.1:${port}`, every };

let probeCount = 0;

function handle(request: IncomingMessage, response: ServerResponse) {
  const { pathname, searchParams } = new URL(request.url ?? '', services.url);
  const json = (body: unknown) =>
    response
      .writeHead(200, { 'content-type': 'application/json', etag: ETAG })
      .end(JSON.stringify(body));
  const [, name, file] = pathname.split('/');
  if (file === 'promotions.yaml') {
    if (request.headers['if-none-match'] === ETAG) {
      response.writeHead(304, { etag: ETAG }).end();
    } else {
      json(documentOf(name, services));
    }
  } else if (pathname.endsWith('/entities/by-query')) {
    const start = Number(searchParams.get('cursor') ?? 0);
    const end = Math.min(
      pipelines,
      start + Number(searchParams.get('limit') ?? 500),
    );
    const names = Array.from({ length: end - start }, (_, n) =>
      nameOf(start + n),
    );
    json({
      items: names.map(each => entityOf(each, services)),
      totalItems: pipelines,
      pageInfo: end < pipelines ? { nextCursor: String(end) } : {},
    });
  } else if (pathname === '/probe-count') {
    json(probeCount);
  } else {
    probeCount += 1;
    json({ status: 'ok' });
  }
}

createServer(handle).listen(port, '127.0.0.1', () => process.send?.('ready'));
process.on('disconnect', () => process.exit());
