import { ClientRequest, IncomingMessage } from 'node:http';
import { Readable, Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { OutboundRequest } from '../outbound';

const MAX_IDLE_MS = 60_000;

/**
 * The response streams from `downloadStream`. Their chunks share no memory, so
 * `sendUpload` can free each one after sending it.
 */
const downloads = new WeakSet<Readable>();

/** Prepares the body of a response for a caller that reads it as a stream. */
export function downloadStream(incoming: IncomingMessage): Readable {
  incoming.setTimeout(MAX_IDLE_MS, () =>
    incoming.destroy(new Error('The transfer stalled for a minute.')),
  );
  downloads.add(incoming);
  return incoming;
}

/** @throws Error if the content does not have the declared size */
export function sendUpload(
  outgoing: ClientRequest,
  { size, content }: NonNullable<OutboundRequest['upload']>,
): Promise<void> {
  const wrongSize = () =>
    new Error(`The content does not have its declared size of ${size} bytes.`);
  // Free chunks only if they come from a download that nothing else reads. The
  // caller may still need the chunks of any other stream.
  const ownsChunks =
    downloads.has(content) &&
    content.readable &&
    content.listenerCount('data') === 0;
  if (ownsChunks) {
    releaseSocketChunks(content as IncomingMessage);
  }
  let remaining = size;
  outgoing.setHeader('content-length', size);
  // A server that rejects the upload may respond before it has read it.
  outgoing.on('response', incoming =>
    incoming.on('end', () => outgoing.destroy()),
  );
  const sink = new Writable({
    write(chunk: Buffer, _encoding, done) {
      remaining -= chunk.length;
      if (remaining < 0) {
        done(wrongSize());
        return;
      }
      // The callback runs once the operating system has the bytes.
      outgoing.write(chunk, error => {
        if (ownsChunks && !error) {
          release(chunk);
        }
        done(error);
      });
    },
    final(done) {
      if (remaining > 0) {
        done(wrongSize());
      } else {
        outgoing.end(done);
      }
    },
  });
  return pipeline(content, sink);
}

/**
 * Frees the raw chunks of a download's socket. This is safe because the HTTP
 * parser's listener runs first, and copies the body out of each chunk. If it
 * did not, the upload would fail its size check instead of sending wrong bytes.
 */
function releaseSocketChunks(incoming: IncomingMessage): void {
  const { socket } = incoming;
  socket.on('data', release);
  // Before the connection returns to its pool.
  incoming.prependOnceListener('end', () => socket.off('data', release));
}

/**
 * Frees a chunk at once. Otherwise, a fast transfer leaves over 100 MB of them
 * to the garbage collector, and makes it scan the whole heap again and again.
 */
function release({ buffer, length }: Buffer): void {
  // A slice, as of Node's buffer pool, shares its memory with other buffers.
  if (buffer.byteLength === length) {
    (buffer as { transfer?(length: number): unknown }).transfer?.(0);
  }
}
