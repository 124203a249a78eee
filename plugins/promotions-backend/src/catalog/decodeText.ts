import { DocumentError } from '@promotions/backstage-plugin-promotions-common';

/**
 * Decodes a YAML file as UTF-8 or UTF-16, detected from its first bytes. Code
 * pages are not guessed.
 *
 * @param isWhole - false if the content was truncated
 */
export function decodeText(
  bytes: Buffer,
  isWhole: boolean,
):
  | { text: string; error?: undefined }
  | { text?: undefined; error: DocumentError } {
  const encoding = encodingOf(bytes);
  try {
    const decoder = new TextDecoder(encoding, { fatal: true });
    return { text: decoder.decode(bytes, { stream: !isWhole }) };
  } catch {
    return { error: { path: '', ...describeInvalidByte(bytes, encoding) } };
  }
}

/**
 * Detects by the byte-order mark, or by the zero byte of the first character.
 */
function encodingOf([first, second]: Buffer): string {
  if ((first === 0xff && second === 0xfe) || (first && second === 0)) {
    return 'utf-16le';
  }
  return (first === 0xfe && second === 0xff) || (first === 0 && second)
    ? 'utf-16be'
    : 'utf-8';
}

function describeInvalidByte(bytes: Buffer, encoding: string) {
  if (encoding !== 'utf-8') {
    const message = 'The file is not valid UTF-16. Save it as UTF-8.';
    return { line: 0, column: 0, message };
  }
  const readable = Buffer.from(bytes.toString('utf8'));
  const index = bytes.findIndex((byte, at) => byte !== readable[at]);
  const lines = bytes.subarray(0, index).toString('utf8').split('\n');
  const code = bytes[index].toString(16).toUpperCase();
  return {
    line: lines.length,
    column: lines.at(-1)!.length + 1,
    message: `The file is not valid UTF-8: found byte ${code}, possibly Windows-1252. Save it as UTF-8.`,
  };
}
