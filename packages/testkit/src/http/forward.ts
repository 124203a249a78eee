import { IncomingMessage, request, ServerResponse } from 'node:http';
import { pipeline } from 'node:stream';

/** Lets the server at `origin` answer a request. */
export function forward(
  req: IncomingMessage,
  res: ServerResponse,
  origin: string,
): void {
  const { method, headers, url: path } = req;
  const outgoing = request(origin, { method, headers, path }, answer => {
    res.writeHead(answer.statusCode ?? 502, answer.headers);
    pipeline(answer, res, () => {});
  });
  outgoing.on('error', () => res.destroy());
  req.pipe(outgoing);
}
