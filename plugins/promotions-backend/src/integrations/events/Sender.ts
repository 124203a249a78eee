import { EventSender } from '../../engine/callers';

/** What the bodies of a sender look like. */
export const EVENT_FORMATS = ['promotions', 'flux', 'argocd'] as const;

export type EventFormat = (typeof EVENT_FORMATS)[number];

/**
 * What an object that a controller speaks of is to promotions. `kind`,
 * `namespace` and `name` match it, with `*` for any characters; left out, they
 * match all. What stands for the `*` can be had as `$1`, `$2` and so on, in
 * that order.
 */
export interface EventMapping {
  kind?: string;
  namespace?: string;
  name?: string;
  entityRef?: string;
  pipeline?: string;
  stage?: string;
  target?: string;
  /** Which of what the controller tells is the revision. */
  revisionFrom?: string;
}

/** Where the controller of a sender can be asked what runs; times in milliseconds. */
export interface AskConfig {
  url: string;
  /** Sent as `Authorization: Bearer …`. */
  token?: string;
  /** A file with the token, which is read each time. */
  tokenFile?: string;
  /** Certificates of authorities in PEM, likewise. */
  caFile?: string;
  /** None: all. */
  namespaces: string[];
  /** Labels of the objects, as in `team=shop,tier!=test`. */
  selector?: string;
  every: number;
  timeout: number;
}

/** Somebody who may report deployments, as an administrator has configured it. */
export interface KnownSender extends EventSender {
  /** Two while one takes the place of the other; none where no request is theirs. */
  secrets: string[];
  /** `hmac` signs the body; `token` is the secret itself. */
  auth: 'hmac' | 'token';
  format: EventFormat;
  mappings: EventMapping[];
  /** Where what it reports can be asked for as well. */
  ask?: AskConfig;
}

/** Who may report deployments. */
export interface EventSenders {
  get(name: string): KnownSender | undefined;
}

/** A topic of the events service, and whose events come by it. */
export interface EventTopic {
  topic: string;
  sender: string;
  /** Left out: that of the sender. */
  format?: EventFormat;
}
