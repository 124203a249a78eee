import { NAME_PATTERN } from '@promotions/backstage-plugin-promotions-common';
import { relative, resolve } from 'node:path';
import { CliError, ExitCode } from '../exitCodes';
import { administratorsFile } from '../generate/administration';
import { locationIn, ON_DISK } from '../generate/administration/entities';
import { findConfigurationFile } from '../generate/appConfig';
import { remoteLocation } from '../generate/catalogLocations';
import { prerequisitesOf } from '../generate/prerequisites';
import { readIfExists } from '../generate/readInputs';
import { toYaml } from '../generate/toYaml';
import { writeFiles } from '../generate/writeFiles';
import { Io, print, printJson } from '../io';
import { parseMembers } from '../members';
import { validateOffline } from '../validate/validateOffline';
import { AppSettings, readAppSettings } from './appSettings';
import { NamedStage } from './candidates';
import { catalogFile } from './catalogFile';
import { checkedPipeline } from './checkedPipeline';
import { Checkout, readCheckout } from './checkout';
import { parseReference } from './imageValues';
import { joinPath } from './Manifests';
import { prompt, Question } from './question';
import { remainingSteps } from './remainingSteps';
import { describeReport, Report, summarizeStage } from './report';

interface InitOptions {
  image?: string;
  stage?: string[];
  repository?: string;
  cluster?: string | false;
  approvers?: string;
  pullRequest?: boolean;
  catalog?: string;
  location?: string;
  mergeInto?: string;
  output?: string;
  force?: boolean;
  json?: boolean;
}

const ENTITY_NAME = /^[a-z0-9]([\w.-]{0,61}[a-z0-9])?$/i;

export async function run(
  args: [string, string?] & string[],
  options: InitOptions,
  io: Io,
): Promise<number> {
  const [subject, folder = '.'] = args;
  const { component } = parseSubject(subject, options.image);
  for (let answered = options; ; ) {
    const names = (answered.stage ?? []).map(text =>
      text.replace(/.*[=/]/, ''),
    );
    const checkout = await readCheckout(
      folder,
      options.repository,
      [component, ...names],
      io,
    );
    try {
      return await initialize(subject, checkout, answered, io);
    } catch (error) {
      if (!(error instanceof Question)) {
        throw error;
      }
      const call = { ...checkout, args, options: answered };
      answered = await prompt(error, call, io);
    }
  }
}

async function initialize(
  subject: string,
  checkout: Checkout,
  options: InitOptions,
  io: Io,
): Promise<number> {
  const { output = '.', force } = options;
  const { component, image } = parseSubject(subject, options.image);
  const { file, existing = await readIfExists(file, io) } =
    await findConfigurationFile(options, io);
  const app = await readAppSettings({ file, existing }, io);
  const request = {
    ...options,
    app,
    component,
    image,
    stages: (options.stage ?? []).map(text => parseStage(text, checkout)),
    approvers: options.approvers ? parseMembers(options.approvers) : undefined,
  };
  const { document, needs, stages, checks, leftOut, guesses } =
    await checkedPipeline(checkout, request, io);
  const catalog = await catalogFile(
    component,
    checkout,
    { ...options, app },
    io,
  );
  if (!catalog.isUpdate) {
    guesses.push(
      `${component} is not in the catalog yet. Set its owner in ${catalog.file}, because owners promote. Or use --catalog to annotate an existing file.`,
    );
  }
  const text = toValidYaml(document);
  const { namespace } = catalog;
  const locations = options.location
    ? [locationIn(options.location)]
    : await guessLocations(catalog.file, app, io);
  if (locations.length > 0 && !options.location) {
    guesses.push(
      `The grant applies only if the catalog reads ${component} from a location that starts with ${locations.join(
        ' or ',
      )}. To name its repository, use --location.`,
    );
  }
  const configuration = administratorsFile(
    [{ document, needs }],
    () => ({ kind: 'Component', namespace, name: component, locations }),
    existing && { ...existing, replaces: force },
  );
  await writeFiles(
    [
      { file: catalog.document, text },
      catalog,
      { file, text: configuration, isUpdate: Boolean(existing) },
    ],
    { cwd: io.cwd, output, force },
  );

  const result: Omit<Report, 'nextSteps'> = {
    outcome: 'ok',
    entityRef: `component:${namespace}/${component}`,
    pipeline: document.metadata.name,
    stages: stages.map((stage, index) => summarizeStage(stage, checks[index])),
    leftOut,
    guesses,
    files: {
      document: catalog.document,
      catalog: catalog.file,
      configuration: file,
    },
    missingLocation: missingLocation(catalog.file, app, io),
    prerequisites: prerequisitesOf([text]),
  };
  const generated = {
    report: result,
    stages,
    url: checkout.url,
    configuration,
  };
  const report = { ...result, nextSteps: remainingSteps(generated, app) };
  if (options.json) {
    printJson(io.stdout, report);
  } else {
    print(io.stdout, describeReport(report).join('\n'));
  }
  return ExitCode.ok;
}

function toValidYaml(document: object): string {
  const text = toYaml(document, []);
  const { errors } = validateOffline(text);
  if (errors.length > 0) {
    throw new CliError(
      'failed',
      `Cannot describe this repository as a pipeline: ${errors[0].message}`,
    );
  }
  return text;
}

/** A file that the app does not list yet may be registered in either way. */
async function guessLocations(file: string, app: AppSettings, io: Io) {
  const isListed = app.backend && !missingLocation(file, app, io);
  return [
    ...(app.backend ? [ON_DISK] : []),
    ...(isListed ? [] : await remoteLocation(file, io)),
  ];
}

function missingLocation(file: string, app: AppSettings, { cwd }: Io) {
  const path = resolve(cwd, file);
  return app.backend && !app.catalogFiles.includes(relative(cwd, path))
    ? relative(app.backend, path)
    : undefined;
}

/** An image also names the component, by its last segment. */
function parseSubject(subject: string, option: string | undefined) {
  const reference = option ?? (subject.includes('/') ? subject : undefined);
  const image = parseReference(reference)?.repository;
  const component = option || !image ? subject : image.split('/').at(-1)!;
  if (reference !== undefined && !image) {
    throw new CliError(
      'usage',
      `\`${reference}\` is not an image such as ghcr.io/acme/shop.`,
    );
  }
  if (!ENTITY_NAME.test(component)) {
    throw new CliError(
      'usage',
      `\`${component}\` is not the name of a component, such as shop.`,
    );
  }
  return { component, image };
}

function parseStage(text: string, { folder }: Checkout): NamedStage {
  const [, name = '', path] = /^([^=]*)=(.+)$/.exec(text) ?? [];
  if (!NAME_PATTERN.test(name)) {
    throw new CliError(
      'usage',
      `--stage must be a name and a path, such as dev=overlays/dev, not \`${text}\`.`,
    );
  }
  return { name, path: joinPath(folder, path) };
}
