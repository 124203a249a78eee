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
import { catalogFile } from './catalogFile';
import { checkedPipeline } from './checkedPipeline';
import { readCheckout } from './checkout';
import { lastSegment, parseReference } from './imageValues';
import { Checkout } from './model';
import { parseStage } from './namedStages';
import { prompt, Question } from './question';
import { remainingSteps } from './remainingSteps';
import { describeReport, Report, summarizeStage } from './report';

interface InitOptions {
  image?: string;
  stage?: string[];
  production?: boolean;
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
  const names = (options.stage ?? []).flatMap(text => text.split(/[=/#:]/));
  names.push(parseSubject(subject, options.image).component);
  const checkout = await readCheckout(folder, options.repository, names, io);
  for (let answered = options; ;) {
    try {
      return await initialize(subject, checkout, answered, io);
    } catch (error) {
      if (!(error instanceof Question)) {
        throw error;
      }
      answered = await prompt(error, args, answered, checkout, io);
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
    checkout,
    app,
    component,
    image,
    named: (options.stage ?? []).map(text => parseStage(text, checkout)),
    approvers: options.approvers ? parseMembers(options.approvers) : undefined,
  };
  const { document, draft, checks, ...found } = await checkedPipeline(
    request,
    io,
  );
  const { stages, needs, guesses } = draft;
  const catalog = await catalogFile(request, io);
  if (!catalog.isUpdate) {
    guesses.add(
      `${component} is not in the catalog yet. Set its owner in ${catalog.file}, because owners promote. Or use --catalog to annotate an existing file.`,
    );
  }
  const text = toValidYaml(document);
  const { namespace } = catalog;
  const locations = options.location
    ? [locationIn(options.location)]
    : await guessLocations(catalog.file, app, io);
  if (locations.length > 0 && !options.location) {
    const prefixes = locations.join(' or ');
    guesses.add(
      `The grant applies only if the catalog reads ${component} from a location that starts with ${prefixes}. To name its repository, use --location.`,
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
    ...found,
    guesses: [...guesses],
    files: {
      document: catalog.document,
      catalog: catalog.file,
      configuration: file,
    },
    missingLocation: missingLocation(catalog.file, app, io),
    prerequisites: prerequisitesOf([text]),
  };
  const nextSteps = remainingSteps({ ...draft, report: result, configuration });
  const report = { ...result, nextSteps };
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

/**
 * Returns the location prefixes from which the catalog file may be registered. Unless
 * the app already lists the file, that can be the backend's disk or the remote
 * repository.
 */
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
  const component = option || !image ? subject : lastSegment(image);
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
