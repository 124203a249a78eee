import { gzipSync } from 'node:zlib';

const BLOCK = 512;

/** Builds a tar archive of files with short names. */
function tarOf(files: Record<string, string | Buffer>): Buffer {
  const entries = Object.entries(files).map(([name, content]) => {
    const bytes = Buffer.from(content);
    return Buffer.concat([
      headerOf(name, bytes.length),
      bytes,
      Buffer.alloc((BLOCK - (bytes.length % BLOCK)) % BLOCK),
    ]);
  });
  return Buffer.concat([...entries, Buffer.alloc(2 * BLOCK)]);
}

function headerOf(name: string, size: number): Buffer {
  const header = Buffer.alloc(BLOCK);
  const octal = (value: number, digits: number) =>
    `${value.toString(8).padStart(digits, '0')}\0`;
  header.write(name, 0);
  header.write(octal(0o644, 7), 100);
  header.write(octal(0, 7), 108);
  header.write(octal(0, 7), 116);
  header.write(octal(size, 11), 124);
  header.write(octal(0, 11), 136);
  // The checksum is computed with this field set to spaces.
  header.write('        ', 148);
  header.write('0', 156);
  header.write('ustar\x0000', 257);
  const sum = header.reduce((total, byte) => total + byte, 0);
  header.write(`${sum.toString(8).padStart(6, '0')}\0 `, 148);
  return header;
}

export const SUBCHART = {
  'sub/Chart.yaml': 'apiVersion: v2\nname: sub\nversion: 1.0.0\n',
  'sub/templates/x.yaml': 'kind: Sub\n',
};

/** A packaged chart. */
export const archive = (files: Record<string, string | Buffer>) =>
  gzipSync(tarOf(files));
