import { formatList } from '../lib/sentences';
import { Freight, Origin, Pipeline, Stage, Subscription } from '../model';
import { readServing, readVersionFacts, VersionRecords } from '../serving';
import { baseName, imagesIn, parseReference } from '../versions';
import { isUnlisted } from '../versions/isUnlisted';
import { selectRegistryTags, TagSelection } from '../versions/tags';
import { finalStages } from './finalStages';

/** An image subscription that leaves out the kind of tag that the stages run. */
export interface ExcludedTags {
  origin: string;
  /** The stages whose tag is known, in the document's order. */
  stages: Array<{ name: string; tag: string }>;
  /** The `image` key with a selection that includes such tags, as one line of YAML. */
  line: string;
  /** How to change the document or template, in full sentences. */
  fix: string;
}

type Source = VersionRecords & { pipeline: Pipeline };
type ImageConfig = TagSelection & { repository: string };

const SELECTION_KEYS = [
  'select',
  'tag',
  'constraint',
  'regex',
  'extract',
  'allow',
] as const;

/** Memoizes the result, because it reads all stages and each stage needs it. */
const cache = new WeakMap<
  Pipeline,
  { inputs: unknown[]; result: ExcludedTags[] }
>();

/**
 * Finds the image subscriptions that would never discover the next build, because
 * their selection includes none of the tags that the stages run.
 *
 * One early stage is not enough: dev can run a pre-release before production has reported.
 */
export function findExcludedTags(source: Source): ExcludedTags[] {
  const { pipeline, freight, current, targets, conditions } = source;
  const inputs = [freight, current, targets, conditions, source.desiredStates];
  const cached = cache.get(pipeline);
  if (cached?.inputs.every((it, n) => it === inputs[n])) {
    return cached.result;
  }
  const result = pipeline.origins.flatMap(origin =>
    origin.subscriptions
      .filter(({ uses }) => uses === 'image')
      .flatMap(it => checkSubscription(source, origin, it) ?? []),
  );
  cache.set(pipeline, { inputs, result });
  return result;
}

function checkSubscription(
  source: Source,
  origin: Origin,
  subscription: Subscription,
): ExcludedTags | undefined {
  const config = subscription.config as unknown as ImageConfig;
  const stages: ExcludedTags['stages'] = [];
  for (const stage of source.pipeline.stages) {
    const tags = listRunningTags(source, stage, origin, config);
    if (tags.some(tag => includesKindOf(config, tag))) {
      return undefined;
    }
    stages.push(...tags.slice(0, 1).map(tag => ({ name: stage.name, tag })));
  }
  const final = finalStages(source.pipeline);
  return stages.length > 1 || stages.some(it => final.includes(it.name))
    ? { origin: origin.name, stages, ...advise(config, stages.at(-1)!.tag) }
    : undefined;
}

/**
 * Whether the subscription selects tags of this form. Disregards `ignore` and the bounds of
 * `constraint`, because they exclude individual versions on purpose.
 */
function includesKindOf(config: TagSelection, tag: string): boolean {
  return [config.constraint, undefined].some(
    constraint =>
      selectRegistryTags([tag], { ...config, constraint, ignore: [] }).ranked
        .length > 0,
  );
}

/** Omits what only git has, which can be the placeholder of a new service. */
function listRunningTags(
  source: Source,
  stage: Stage,
  origin: Origin,
  { repository }: ImageConfig,
): string[] {
  const facts = readVersionFacts(source, stage);
  const isOnlyArtifact = origin.subscriptions.length === 1;
  // Neither the commit of the manifests nor a list of several images is a tag.
  const otherValues = facts.targets.flatMap(({ state }) =>
    state?.value && !state.diagnosis?.noVersion
      ? []
      : [state?.value, state?.revision],
  );
  const readValue = (value?: string) =>
    value && isOnlyArtifact && stage.freight.length === 1
      ? [value]
          .filter(it => !otherValues.includes(it))
          .flatMap(it => it.split(', '))
          .flatMap(it => parseReference(it).tag ?? [])
      : [];
  const readFreight = (ids: Array<string | undefined>) =>
    imagesIn(facts.freight.filter(it => ids.includes(it.id) && !isPushed(it)))
      .filter(
        it =>
          isOnlyArtifact || baseName(it.repository) === baseName(repository),
      )
      .flatMap(({ tag }) => tag ?? []);
  return readServing(facts)
    .facts.filter(it => it.origin === origin.name)
    .flatMap(({ given, promoted }) => [
      ...readFreight(given?.freight ?? [promoted]),
      ...readValue(given?.value),
    ]);
}

/** Whether a user or a CI job created the version, which then needs no subscription. */
function isPushed(freight: Freight): boolean {
  return !isUnlisted(freight) && !/^(origin|sender):/.test(freight.createdBy);
}

function advise(config: ImageConfig, tag: string) {
  const selection = chooseSelection(tag);
  const keys = Object.entries(selection)
    .map(
      ([key, value]) => `${key}: ${/^\w/.test(value) ? value : `'${value}'`}`,
    )
    .join(', ');
  const conflicts = SELECTION_KEYS.filter(
    key => config[key]?.length && config[key] !== 'semver' && !selection[key],
  ).map(key => `\`${key}\``);
  // The quotes keep the line valid if a template has an expression there.
  const line = `image: { repository: '${config.repository}', ${keys} }`;
  const removal =
    conflicts.length > 0 ? ` Remove ${formatList(conflicts)}.` : '';
  return {
    line,
    fix: `Set \`${keys}\` for the image in the pipeline document, as in \`${line}\`.${removal} In a template, keep the repository's expression between the quotes.`,
  };
}

/** Returns the narrowest selection that includes the tag, and can order such tags. */
function chooseSelection(tag: string): Record<string, string> {
  const prereleases = { constraint: '>=0.0.0-0' };
  const builds = { select: 'newest-build' };
  // A hash in a pre-release, as in 1.4.0-3f2a1bc, would order the builds at random.
  const candidates = /[0-9a-f]{7}/.test(tag) ? [builds] : [prereleases, builds];
  return (
    candidates.find(it => includesKindOf(it, tag)) ?? { select: 'digest', tag }
  );
}
