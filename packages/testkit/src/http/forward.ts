import { IncomingMessage, request, ServerResponse } from 'node:http';

/**
 * Proxies a request to the server at `origin`. If either side hangs up, the
 * connection to the other side is closed.
 */
export function forward(
  req: IncomingMessage,
  res: ServerResponse,
  origin: string,
): void {
  if (res.destroyed) {
    return;
  }
  const { method, headers, url: path } = req;
  const upstream = request(origin, { method, headers, path }, response => {
    res.writeHead(response.statusCode ?? 502, response.headers);
    response.on('error', () => res.destroy());
    // Unlike pipe(), pipeline() throws if the client is already gone.
    response.pipe(res);
  });
  upstream.on('error', () => res.destroy());
  res.once('close', () => upstream.destroy());
  req.pipe(upstream);
}
