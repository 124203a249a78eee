import { Config } from '@backstage/config';
import {
  entityPredicate,
  NAME_HELP,
  NAME_PATTERN,
  toEntityFilter,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { z } from 'zod';
import { ConfigError } from '@promotions/backstage-plugin-promotions-node/internal';
import { readSetting } from '../readList';
import { labelSelector } from '../watch/labelSelector';

export const SETTINGS_KEY = 'promotions.argocd.annotations';

export const WORKLOAD_SETTINGS_KEY = 'promotions.kubernetes.annotations';

const names = z.array(z.string().min(1)).min(1);

const words = z.array(
  z.string().regex(/[a-z0-9]/i, 'must contain a letter or a digit'),
);

const stageRow = z.strictObject({
  name: z.string().regex(NAME_PATTERN, NAME_HELP),
  words: words.min(1).optional(),
  exceptWords: words.optional(),
  selector: labelSelector.optional(),
  instances: names.optional(),
  projects: names.optional(),
  clusters: names.optional(),
  namespaces: names.optional(),
});

/** Assigns the Applications that meet all its keys to a stage. */
export type StageRow = z.output<typeof stageRow>;

export const DEFAULT_STAGES: StageRow[] = [
  { name: 'dev', words: ['dev', 'develop', 'development'] },
  { name: 'test', words: ['test', 'testing', 'tst'] },
  { name: 'qa', words: ['qa'] },
  { name: 'uat', words: ['uat', 'acceptance'] },
  { name: 'staging', words: ['staging', 'stage', 'stg'] },
  { name: 'preprod', words: ['preprod', 'preproduction'] },
  { name: 'prod', words: ['prod', 'production', 'prd'] },
];

/** The table that both kinds of annotations use, and the key under which it is written. */
export interface StageTable {
  rows: StageRow[];
  key: string;
}

const sharedFields = {
  entities: entityPredicate,
  notify: z.boolean().default(false),
  stages: z.array(stageRow).min(1).optional(),
};

export type WorkloadSettings = NonNullable<
  ReturnType<typeof readWorkloadSettings>
>;

export type AnnotationSettings = NonNullable<
  ReturnType<typeof readAnnotationSettings>
>;

/** @returns undefined if pipelines from Argo CD annotations are turned off */
export function readAnnotationSettings(config: Config) {
  const configured = config
    .getOptionalConfigArray('promotions.argocd.instances')
    ?.map(instance => instance.getOptionalString('name'));
  const instance = z
    .string()
    .refine(
      name => configured?.includes(name),
      'must be the name of an entry in promotions.argocd.instances',
    );
  const schema = z.strictObject({
    instances: z.array(instance, 'must list the instances to read').min(1),
    projects: z
      .array(z.string().min(1), "must list Argo CD's projects, or be ['*']")
      .min(1),
    ...sharedFields,
  });
  const settings = readSetting(config, SETTINGS_KEY, schema.optional());
  return (
    settings && { ...settings, entities: toEntityFilter(settings.entities) }
  );
}

/** @returns undefined if pipelines from Kubernetes annotations are turned off */
export function readWorkloadSettings(config: Config) {
  const patterns = (subject: string) =>
    z.array(z.string().min(1), `must list ${subject}, or be ['*']`).min(1);
  const schema = z.strictObject({
    clusters: patterns("the Kubernetes plugin's clusters"),
    namespaces: patterns('the namespaces to read'),
    ...sharedFields,
  });
  const settings = readSetting(
    config,
    WORKLOAD_SETTINGS_KEY,
    schema.optional(),
  );
  return (
    settings && {
      ...settings,
      entities: toEntityFilter(settings.entities),
      locator: config.getOptionalString('kubernetes.serviceLocatorMethod.type'),
    }
  );
}

/** @throws ConfigError if both kinds of annotations have a table */
export function readStageTable(config: Config): StageTable {
  const tables = [
    { key: SETTINGS_KEY, settings: readAnnotationSettings(config) },
    { key: WORKLOAD_SETTINGS_KEY, settings: readWorkloadSettings(config) },
  ].flatMap(({ key, settings }) =>
    settings ? { key: `${key}.stages`, rows: settings.stages } : [],
  );
  const [table = tables.at(0), second] = tables.filter(it => it.rows);
  if (second) {
    const message = `${tables[0].key} applies to both kinds of annotations. Move these rows there`;
    throw new ConfigError([{ path: second.key, message }]);
  }
  return { key: table?.key ?? '', rows: table?.rows ?? DEFAULT_STAGES };
}
