// Run by npx. Prints the location of the tools that tools.mjs requested.
import { delimiter } from 'node:path';

console.log(
  JSON.stringify({
    node: process.execPath,
    bin: process.env.PATH.split(delimiter)[0],
  }),
);
