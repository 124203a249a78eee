import {
  ConnectionError,
  hostFailureOf,
  isOutage,
  isUnknownCa,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { isTerminal } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { ClusterError } from '../cluster';
import { ObjectName } from '../watch/ObjectIndex';
import { controllerText } from '../watch/objects';
import { Account, INSTANCES_KEY } from './settings';

/** The `reason` of an error from Argo CD itself, and not from a proxy in front of it. */
export const REFUSED = 'Refused';
export const TIMEOUT = 'Timeout';

const errorSchema = z.object({ code: z.number(), message: z.string() });

/** Whether Argo CD itself has responded with this status. */
export function isRefusal(error: unknown, status: number): boolean {
  return (
    error instanceof ClusterError &&
    error.reason === REFUSED &&
    error.status === status
  );
}

/** Argo CD responds to an unknown route with plain text, and to a missing object with JSON. */
export function isUnknownRoute(error: unknown): boolean {
  return (
    error instanceof ClusterError &&
    error.status === 404 &&
    error.reason !== REFUSED
  );
}

/** @param body - parsed, and without credentials */
export function toResponseError(
  instance: string,
  account: Account,
  status: number,
  body: unknown,
): ClusterError {
  if (status === 401) {
    const secret = 'token' in account ? 'token' : 'username or password';
    return new ClusterError(
      `Argo CD ${instance} rejected the ${secret}. Ask an administrator to update it in \`${account.key}\`.`,
      { status, terminal: true },
    );
  }
  const message = errorSchema.safeParse(body).data?.message;
  if (message === undefined) {
    return notArgoCd(instance, status);
  }
  const advice =
    status === 403
      ? ` Ask an administrator to check the role of the account in \`${account.key}\`.`
      : '';
  return new ClusterError(
    `Argo CD ${instance} reported: ${controllerText(message).replace(
      /\.$/,
      '',
    )}.${advice}`,
    // Argo CD also responds to a sync with 400 if it cannot reach the repository.
    {
      status,
      reason: REFUSED,
      terminal: [400, 403, 404].includes(status) && !isOutage(message),
    },
  );
}

/** Omits the response, which could contain anything. */
export function notArgoCd(instance: string, status: number): ClusterError {
  const details = { status, hostFailure: 'unavailable' as const };
  if (status >= 500 || status === 429) {
    return new ClusterError(
      `Argo CD ${instance} is unavailable (HTTP ${status}).`,
      details,
    );
  }
  const cause =
    status >= 300 && status < 400
      ? 'a redirect, which Promotions does not follow'
      : "not from Argo CD's API";
  return new ClusterError(
    `The response of Argo CD ${instance} (HTTP ${status}) is ${cause}. Ask an administrator to check the scheme and path of its URL, and any proxies.`,
    details,
  );
}

export function toConnectionError(
  instance: string,
  error: unknown,
): ClusterError {
  if (error instanceof ClusterError) {
    return error;
  }
  // Other messages can contain addresses and headers.
  const { code, message } = error as NodeJS.ErrnoException;
  const hostFailure = hostFailureOf(error) ?? 'noResponse';
  let cause = '';
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') {
    cause = ` The TLS certificate is for another name. Ask an administrator to set \`serverName\` in \`${INSTANCES_KEY}\` to one of its names, such as \`argocd-server\`.`;
  } else if (isUnknownCa(error) && hostFailure !== 'proxyFailed') {
    cause = ` The TLS certificate is not trusted. Ask an administrator to set \`caFile\` in \`${INSTANCES_KEY}\` to its certificate authority, or to use NODE_EXTRA_CA_CERTS. Argo CD's own certificate also needs \`serverName: argocd-server\`.`;
  } else if (error instanceof ConnectionError || isTerminal(error)) {
    cause = ` ${message}`;
  }
  return new ClusterError(
    `The connection to Argo CD ${instance} failed${
      code ? ` (${code})` : ''
    }.${cause}`,
    { hostFailure },
  );
}

export function unusableCaFile(instance: string): ClusterError {
  return new ClusterError(
    `The \`caFile\` of Argo CD ${instance} is unreadable or has no PEM certificates. Ask an administrator to check it in \`${INSTANCES_KEY}\`.`,
    { hostFailure: 'noResponse' },
  );
}

/** @param reason - `TIMEOUT` if the stream is still open, but silent */
export function streamStalled(
  instance: string,
  reason?: typeof TIMEOUT,
): ClusterError {
  return new ClusterError(
    `The event stream of Argo CD ${instance} has stopped. If this lasts, ask an administrator to check that no proxy buffers or closes it.`,
    { reason, hostFailure: 'noResponse' },
  );
}

/** Argo CD does not reveal which of the two causes applies. */
export function notVisible(
  instance: string,
  account: Account,
  { namespace, name }: ObjectName,
): ClusterError {
  return new ClusterError(
    `Application ${namespace}/${name} does not exist in Argo CD ${instance}, or the account may not read it. Check the name, or ask an administrator to allow \`applications, get\` for the account in \`${account.key}\`.`,
    { status: 403, terminal: true },
  );
}
