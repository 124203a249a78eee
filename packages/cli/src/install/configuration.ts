import { isDeepStrictEqual } from 'node:util';
import { isMap, isNode, parse, parseDocument, stringify } from 'yaml';
import { APP_CONFIG, GENERATED_HERE } from '../generate/appConfig';
import { App } from './App';
import { indented } from './report';
import { splice } from './Source';

export const ROLES = ['admins', 'releaseManagers', 'auditors'] as const;
export type Roles = Partial<Record<(typeof ROLES)[number], string[]>>;

export interface DatabaseConfig {
  client?: unknown;
  ensureExists?: unknown;
  pluginDivisionMode?: unknown;
  skipMigrations?: unknown;
  plugin?: { promotions?: DatabaseConfig };
}

/** The keys that the installation depends on. */
interface AppConfig {
  app?: { packages?: unknown };
  auth?: { providers?: { guest?: { userEntityRef?: string } } };
  backend?: { packages?: unknown; database?: DatabaseConfig };
  permission?: { enabled?: unknown; promotions?: Roles };
  promotions?: unknown;
}

export function readAppConfig(app: App, file = APP_CONFIG): AppConfig {
  return (app.has(file) && app.parse(file, parse)) || {};
}

/** Returns the two files that Backstage's own image loads. */
export function readDeployedConfigs(app: App) {
  return [APP_CONFIG, 'app-config.production.yaml'].map(file => ({
    file,
    config: readAppConfig(app, file),
  }));
}

/**
 * Adds the section that `init` and `import` fill. It is no separate file, because
 * the backend does not start if an image or a chart omits an included file.
 */
export function addOwnSection(app: App): void {
  if (app.has(APP_CONFIG) && readAppConfig(app).promotions === undefined) {
    const section = { promotions: {} };
    const text = `${app.read(APP_CONFIG).trimEnd()}\n\n${GENERATED_HERE}\n`;
    editConfig(app, text + stringify(section), section);
  }
}

/** Writes the given roles of the recommended policy, and keeps the others. */
export function writeRoles(app: App, roles: Roles): void {
  const { permission } = readAppConfig(app);
  const promotions = {
    ...(permission?.promotions ?? { admins: [], releaseManagers: [] }),
    ...roles,
  };
  if (!isDeepStrictEqual(promotions, permission?.promotions)) {
    const text = app.has(APP_CONFIG) ? app.read(APP_CONFIG) : '';
    editConfig(app, withPolicy(text, stringify({ promotions })), {
      permission: { ...permission, promotions },
    });
  }
  if (!promotions.admins?.length && !promotions.releaseManagers?.length) {
    app.manualSteps.push(
      `List groups under permission.promotions in ${APP_CONFIG}. Without them, the recommended policy lets nobody manage freezes or override requirements.`,
    );
  }
}

/** Edits the text, because printing the document would move its comments. */
function withPolicy(text: string, block: string): string {
  const section = parseDocument(text).get('permission', true);
  if (!isMap(section)) {
    return `${text.trimEnd()}\n\npermission:\n${indented(block)}\n`;
  }
  const existing = section.items.find(({ key }) => `${key}` === 'promotions');
  const { key, value } = existing ?? section.items.at(-1) ?? {};
  if (!isNode(key) || !isNode(value) || !key.range || !value.range) {
    return text;
  }
  const start = text.lastIndexOf('\n', key.range[0]) + 1;
  const ended = text.endsWith('\n') ? text : `${text}\n`;
  const end = ended.indexOf('\n', value.range[1] - 1) + 1;
  const added = `${indented(block, key.range[0] - start)}\n`;
  return existing
    ? splice(ended, start, added, end - start)
    : splice(ended, end, added);
}

/** Uses the edited text only if it changes exactly the given sections. */
function editConfig(app: App, text: string, sections: AppConfig): void {
  const edited = parseDocument(text);
  const isIncluded = (section: unknown) => '$include' in Object(section);
  const expected = { ...readAppConfig(app), ...sections };
  if (
    app.has(APP_CONFIG) &&
    edited.errors.length === 0 &&
    isDeepStrictEqual(edited.toJS(), expected) &&
    // Backstage allows no key next to an include.
    ![expected, expected.permission, expected.permission?.promotions].some(
      isIncluded,
    )
  ) {
    app.write(APP_CONFIG, text);
  } else {
    app.manualSteps.push(
      `Merge this into the configuration:\n${indented(stringify(sections))}`,
    );
  }
}
