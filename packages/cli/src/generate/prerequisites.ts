import { parsePipelineDocument } from '@promotions/backstage-plugin-promotions-common';
import {
  moduleOf,
  placesNamed,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { parse } from 'yaml';
import { builtInKinds } from '../validate/builtInKinds';
import { unique } from './lists';

/** The modules and programs that the backend needs for the pipelines. */
export interface Prerequisites {
  /** Names such as `git`, for `…-promotions-backend-module-git`. */
  modules: string[];
  programs: string[];
  /** Whether pull requests need the module of a forge that no URL identifies. */
  hasUnknownForge: boolean;
}

const GROUPS = ['steps', 'conditionSources', 'freightSources'] as const;
const FORGES = {
  github: /^https?:\/\/[^/]*github/,
  gitlab: /^https?:\/\/[^/]*gitlab/,
  gitea: /^https?:\/\/[^/]*(gitea|forgejo|codeberg)/,
  azure: /^https?:\/\/.*\/_git\//,
  'bitbucket-cloud': /^https:\/\/bitbucket\.org\//,
  'bitbucket-server': /^https?:\/\/[^/]*bitbucket.*\/scm\//,
};
export const FORGE_MODULES = Object.keys(FORGES);
const PROGRAMS = {
  git: /^git(-|$)/,
  helm: /^helm-/,
  kustomize: /^kustomize-build$/,
};

/** @param documents - the texts of pipeline documents */
export function prerequisitesOf(documents: string[]): Prerequisites {
  // Parsing expands shorthands. An invalid document counts as it is written.
  const pipelines = documents.flatMap(
    text => parsePipelineDocument(text, builtInKinds()).pipelines ?? [],
  );
  const stages = pipelines.flatMap(pipeline => pipeline.stages);
  const kinds = kindsIn([pipelines, documents.map(text => parse(text))]);
  const opensPullRequests = (value: unknown) =>
    kindsIn(value).some(kind => /^git-.*-pr$/.test(kind));
  const addresses = stages
    .filter(opensPullRequests)
    .flatMap(stage => [
      ...placesNamed(stage, { name: '', id: '', entityRef: '' }).addresses,
    ]);
  const forges = matchingKeys(FORGES, addresses);
  const modules = kinds.flatMap(kind =>
    GROUPS.flatMap(group => moduleOf(group, kind) ?? []),
  );
  return {
    modules: [...unique(modules).sort(), ...forges],
    programs: matchingKeys(PROGRAMS, kinds),
    hasUnknownForge: forges.length === 0 && opensPullRequests(stages),
  };
}

function matchingKeys(patterns: Record<string, RegExp>, texts: string[]) {
  return Object.keys(patterns).filter(key =>
    texts.some(text => patterns[key].test(text)),
  );
}

/** The steps, condition sources and freight sources that a value names. */
function kindsIn(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) {
    return [];
  }
  return Object.entries(value).flatMap(([key, item]) => {
    if (key === 'subscriptions' && Array.isArray(item)) {
      return item.flatMap(it => it.uses ?? Object.keys(it));
    }
    return key === 'uses' ? [String(item)] : kindsIn(item);
  });
}
