import { Needs } from '../generate/Needs';
import { AppSettings } from './appSettings';
import { Controller } from './controllers';
import { Manifests } from './Manifests';
import { Overlay } from './overlays';
import { VersionField } from './VersionField';

export interface Checkout {
  root: string;
  /** The folder that the user named, relative to the root. */
  folder: string;
  /** The HTTP or HTTPS URL of the repository. */
  url: string;
  /** The remote's default branch, or else the current one. */
  branch: string;
  /** The files that git tracks, except links to anything else. */
  files: string[];
  manifests: Manifests;
  controllers: Controller[];
  /** The Applications for pull requests, which are not among `controllers`. */
  previews: Controller[];
  overlays: Overlay[];
}

/** A value of `--stage`: `name=path`, `name=path:key` or `name=path#document:key`. */
export interface NamedStage {
  name: string;
  path: string;
  /** The `metadata.name` of a document in the file. */
  document?: string;
  /** A key in the file, or the name of an image in the overlay. */
  key?: string;
}

export interface Request {
  checkout: Checkout;
  app: AppSettings;
  component: string;
  image?: string;
  named: NamedStage[];
  /** `false` if the last of `named` is not production by its position. */
  production?: boolean;
  /** Without a cluster, no stage syncs its controller. `false` also omits the hint. */
  cluster?: string | false;
  approvers?: string[];
  /** Whether production is changed through a pull request. */
  pullRequest?: boolean;
  /** Whether `approvers` replace those of an earlier run. */
  force?: boolean;
}

export interface Artifact {
  /** The image repository, or the URL of the chart's repository. */
  repository: string;
  chart?: string;
}

/** A version field, and the objects that deploy it. */
export interface Place extends VersionField {
  controllers: Controller[];
  /** The stages whose `--stage` has its key. */
  namedBy?: string[];
}

export interface Stage {
  name: string;
  /** Stages of one rank are parallel. */
  rank: number;
  fields: Place[];
  controllers: Controller[];
}

/** An `$imagepolicy` comment, at which Flux's image automation writes a version. */
export interface Marker {
  field: Place;
  /** The name of the ImagePolicy. */
  name: string;
}

export interface PipelineStage extends Stage {
  branch: string;
  /** The markers of its version. With any, the stage is external. */
  markers: Marker[];
  /** The Argo CD or Flux object that the stage watches, and syncs unless it is external. */
  object?: Controller & { cluster: string; namespace: string };
  isProduction: boolean;
}

export interface Draft extends Request {
  name: string;
  artifact: Artifact;
  stages: PipelineStage[];
  needs: Needs;
  /** The assumptions that the user should check. */
  guesses: Set<string>;
}
