import { ServiceUnavailableError } from '@backstage/errors';
import { DeploymentEvent } from '@promotions/backstage-plugin-promotions-common';
import {
  argoCdPhase,
  argoCdRevisions,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { parseAs } from '../../router/parse';
import { EventRefusedError } from '../errors';
import { KnownSender } from '../Sender';
import type { Reading } from './index';
import { placeOf } from './place';
import { messageOf, stableId } from './text';

/** What Kubernetes allows. */
const objectName = z.string().min(1).max(253);

/** Templates write what there is not as an empty text, or as null. */
const text = z.string().nullish();

/** What the template of our documentation makes Argo CD send. */
const argoCdEvent = z.looseObject({
  application: objectName,
  namespace: objectName.default('argocd'),
  at: z.string(),
  /** Of the last operation: `Running`, `Succeeded`, `Failed`, `Error`. */
  phase: text,
  sync: text,
  health: text,
  healthSince: text,
  revision: text,
  revisions: z.array(z.string()).nullish(),
  images: z.array(z.string()).nullish(),
  message: text,
  url: text,
  metadata: z.record(z.string(), z.string().nullish()).nullish(),
});

type ArgoCdEvent = z.output<typeof argoCdEvent>;

/** Reads what Argo CD's notifications send by the documented template. */
export function readArgoCd(body: unknown, sender: KnownSender): Reading {
  const event = parseAs(argoCdEvent, body);
  const phase = argoCdPhase(event);
  if (!phase) {
    return {
      ignored: `Application ${event.application} is ${
        event.sync || 'in an unknown state'
      }, which does not report a deployment.`,
    };
  }
  const { application: name, namespace } = event;
  const { revisionFrom, ...place } = placeOf(
    sender,
    { kind: 'Application', namespace, name },
    given(event.metadata ?? {}),
  );
  const revision = revisionOf(event, phase, revisionFrom);
  if (!revision) {
    return { ignored: `Application ${name} reports no revision.` };
  }
  return {
    event: {
      ...place,
      // What is told again is told at another instant, but has the same ones.
      id: stableId(event.healthSince ? { ...event, at: undefined } : event),
      at: event.at,
      revision,
      phase,
      // Without `argocdUrl` in the context there is only the path.
      url: URL.canParse(event.url ?? '') ? event.url! : undefined,
      message: messageOf(reasonOf(event, phase)) || undefined,
    },
  };
}

/** A sync that went through does not say why the deployment failed. */
function reasonOf(
  { phase: operation, health, message }: ArgoCdEvent,
  phase: DeploymentEvent['phase'],
): string {
  return phase === 'Failed' && !['Failed', 'Error'].includes(operation ?? '')
    ? `the application is ${health}`
    : message ?? '';
}

function given(
  metadata: Record<string, string | null | undefined>,
): Record<string, string> {
  return Object.fromEntries(
    Object.entries(metadata).filter((entry): entry is [string, string] =>
      Boolean(entry[1]),
    ),
  );
}

/** @throws EventRefusedError where the mapping asks for what it cannot have */
function revisionOf(
  event: ArgoCdEvent,
  phase: DeploymentEvent['phase'],
  from = 'revision',
): string | undefined {
  const { found, image } = argoCdRevisions(event, from);
  if (image) {
    return phase === 'Started' ? undefined : versionOf(event, image, found);
  }
  return found[0];
}

/**
 * The version of an image that runs.
 *
 * @throws ServiceUnavailableError while it is not decided
 */
function versionOf(
  event: ArgoCdEvent,
  repository: string,
  versions: string[],
): string {
  if (versions.length === 0) {
    throw new EventRefusedError(
      `Application ${event.application} runs no image ${repository} with a tag or digest, which the mapping needs for the revision.`,
      422,
    );
  }
  if (versions.length > 1) {
    throw new ServiceUnavailableError(
      `Application ${event.application} still runs ${versions.join(
        ' and ',
      )} of image ${repository}. Send the event again when only one is left.`,
    );
  }
  return versions[0];
}
