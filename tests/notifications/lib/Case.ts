import { Shop } from './Shop';

/** The users of the catalog. `uma` is in no group, and `ada` owns nothing. */
export const GROUPS = {
  team: ['olga', 'omar'],
  release: ['rita', 'ron'],
};
export const OWNERS = GROUPS.team;
export const USERS = ['ada', 'uma', ...Object.values(GROUPS).flat()];

export interface Expected {
  /** The kind, as the manual names it. */
  kind: string;
  to: string[];
  /** The title, without the name of the pipeline. */
  title: string;
  /** The page that it opens, for the newest promotion or version. */
  link:
    | 'decision'
    | 'promotion'
    | 'previous promotion'
    | 'second promotion'
    | 'stage'
    | 'later stage'
    | 'pipeline';
  /** A part of the description. */
  says?: string;
  /** Whether it reports the end of the problem in its title. */
  isResolved?: boolean;
}

/** A cause of notifications. Each case has its own component and pipeline. */
export interface Case {
  name: string;
  /** Overrides for the only stage, `prod`, which has the target `eu`. */
  stage?: object;
  /** Stages that follow `prod`. */
  laterStages?: object[];
  /** Writes the version to git, instead of running a step without effect. */
  git?: boolean;
  /** A policy for the stage. */
  policy?: object;
  /** Preparation, whose notifications are ignored. */
  given?(shop: Shop): Promise<unknown>;
  when(shop: Shop): Promise<unknown>;
  /** Everything that any user receives. */
  sends: Expected[];
}
