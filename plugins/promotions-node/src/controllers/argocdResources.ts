import { ArgoCdFacts } from './argocdFacts';

/** A resource that determines the health of its Application. */
export interface UnhealthyResource {
  kind: string;
  name: string;
  message?: string;
}

const MAX_NAMED = 3;

/** An entry of `status.health.message`: `apps/Deployment:namespace/name`. */
const CAUSE = /(\w+):(?:[\w.-]+\/)?([^\s,]+)/g;

/** Empty if the Application is healthy, or if Argo CD does not report them. */
export function unhealthyResources(facts: ArgoCdFacts): UnhealthyResource[] {
  const { health, healthMessage, resources } = facts;
  if (health === 'Healthy') {
    return [];
  }
  const persisted = (resources ?? []).flatMap(({ kind, name, health: own }) =>
    kind && name && own?.status === health
      ? [{ kind, name, message: own?.message ?? undefined }]
      : [],
  );
  return persisted.length === 0 && healthMessage?.startsWith('Caused by ')
    ? [...healthMessage.matchAll(CAUSE)].map(([, kind, name]) => ({
        kind,
        name,
      }))
    : persisted;
}

/** Returns one sentence per resource, each with a leading space. */
export function describeResources(facts: ArgoCdFacts): string {
  const all = unhealthyResources(facts);
  const named = all
    .slice(0, MAX_NAMED)
    .map(
      ({ kind, name, message }) =>
        ` ${kind} ${name} is ${facts.health}${detailOf(message)}.`,
    );
  const more = all.length - named.length;
  return named.join('') + (more > 0 ? ` ${more} more are affected.` : '');
}

/** Names the hooks that failed in the last sync, each with a leading space. */
export function describeFailedHooks({ results }: ArgoCdFacts): string {
  return (results ?? [])
    .filter(
      it => it.hookType && ['Failed', 'Error'].includes(it.hookPhase ?? ''),
    )
    .slice(0, MAX_NAMED)
    .map(
      ({ hookType, kind, name, message }) =>
        ` ${hookType} hook ${[kind, name]
          .filter(Boolean)
          .join(' ')} failed${detailOf(message)}.`,
    )
    .join('');
}

function detailOf(message?: string | null): string {
  return message ? `: ${message.slice(0, 200).replace(/\.$/, '')}` : '';
}
