import {
  ArtifactInput,
  CreateFreightRequest,
} from '@promotions/backstage-plugin-promotions-common';
import { isRecord } from '@promotions/backstage-plugin-promotions-common/internal';
import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { CliError } from '../exitCodes';
import { Io } from '../io';

export interface VersionOptions {
  image?: string[];
  chart?: string[];
  artifact?: string[];
  commit?: string[];
  commitTag?: string;
  file?: string;
  origin?: string;
  alias?: string;
  label?: string[];
  builtAt?: string;
}

const NAME = String.raw`(?:(?<name>[\w.-]+)=)?`;

/** In artifact order. The first artifact gives the version its name. */
const FORMS = [
  {
    option: 'image',
    kind: 'image',
    // A colon before the last slash starts the registry's port.
    pattern: String.raw`${NAME}(?<repository>(?:[^@\s]*/)?[^@:/\s]+)(?=[:@])(?::(?<tag>[^@:/\s]+))?(?:@(?<digest>\S+))?`,
    example: 'ghcr.io/example/shop:1.2.0',
  },
  {
    option: 'chart',
    kind: 'chart',
    pattern: String.raw`${NAME}(?<repository>\S+):(?<version>[^:/\s]+)`,
    example: 'oci://ghcr.io/example/charts/shop:1.2.0',
  },
  {
    option: 'artifact',
    kind: 'generic',
    pattern: String.raw`(?<name>[^=]+)=(?<version>.+)`,
    example: 'shop=1.2.0',
  },
  {
    option: 'commit',
    kind: 'commit',
    pattern: String.raw`${NAME}(?<repository>\S+)@(?<commit>[0-9a-f]{40}|[0-9a-f]{64})`,
    example: 'https://git.example.com/shop.git@<full hash>',
  },
] as const;

/** Builds the request from the options. The server validates its fields. */
export async function versionRequest(
  options: VersionOptions,
  io: Io,
): Promise<CreateFreightRequest> {
  const base = options.file ? await readRequest(options.file, io) : {};
  const artifacts = [...(base.artifacts ?? []), ...parseArtifacts(options)];
  if (artifacts.length === 0) {
    throw new CliError(
      'usage',
      'Specify an artifact with --image, --chart, --artifact, --commit or --file.',
    );
  }
  if (options.commitTag && !options.commit) {
    throw new CliError('usage', '--commit-tag requires --commit.');
  }
  const labels = options.label?.map(parseLabel) ?? [];
  return {
    ...base,
    origin: options.origin ?? base.origin,
    alias: options.alias ?? base.alias,
    labels: { ...base.labels, ...Object.fromEntries(labels) },
    artifacts: artifacts.map(it => ({ createdAt: options.builtAt, ...it })),
  };
}

function parseArtifacts(options: VersionOptions): ArtifactInput[] {
  return FORMS.flatMap(({ option, kind, pattern, example }) =>
    (options[option] ?? []).map(value => {
      // The URL is stored with the version, where every reader of the pipeline would
      // see the credentials.
      if (/https?:\/\/[^/]*@/i.test(value)) {
        throw new CliError(
          'usage',
          `Remove the credentials from the URL in --${option}.`,
        );
      }
      const fields = new RegExp(`^${pattern}$`).exec(value)?.groups;
      if (!fields) {
        throw new CliError(
          'usage',
          `Invalid --${option} \`${value}\`. Use the form ${example}.`,
        );
      }
      const tag = kind === 'commit' ? options.commitTag : undefined;
      return { kind, tag, ...fields } as ArtifactInput;
    }),
  );
}

function parseLabel(label: string): string[] {
  const match = /^([^=]+)=(.*)$/s.exec(label);
  if (!match) {
    throw new CliError('usage', `Invalid --label \`${label}\`. Use key=value.`);
  }
  return match.slice(1);
}

async function readRequest(
  file: string,
  io: Io,
): Promise<Partial<CreateFreightRequest>> {
  let value: unknown;
  try {
    value = JSON.parse(
      await (file === '-'
        ? text(io.stdin)
        : readFile(resolve(io.cwd, file), 'utf8')),
    );
  } catch (error) {
    throw new CliError('usage', `--file: ${(error as Error).message}`);
  }
  if (!isRecord(value) || !Array.isArray(value.artifacts ?? [])) {
    throw new CliError(
      'usage',
      '--file: expected a JSON object whose `artifacts` is a list.',
    );
  }
  return value;
}
