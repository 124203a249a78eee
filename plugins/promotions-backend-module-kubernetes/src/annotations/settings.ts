import { Config } from '@backstage/config';
import {
  entityPredicate,
  NAME_HELP,
  NAME_PATTERN,
  toEntityFilter,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { z } from 'zod';
import { readSetting } from '../readList';
import { labelSelector } from '../watch/labelSelector';

export const SETTINGS_KEY = 'promotions.argocd.annotations';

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

export type AnnotationSettings = NonNullable<
  ReturnType<typeof readAnnotationSettings>
>;

/** @returns undefined if pipelines from annotations are turned off */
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
    entities: entityPredicate,
    notify: z.boolean().default(false),
    stages: z.array(stageRow).min(1).default(DEFAULT_STAGES),
  });
  const settings = readSetting(config, SETTINGS_KEY, schema.optional());
  return (
    settings && { ...settings, entities: toEntityFilter(settings.entities) }
  );
}
