import { PromotionRefusedError } from '@promotions/backstage-plugin-promotions-common';
import { setTimeout as sleep } from 'node:timers/promises';
import { REPLICAS } from './manifests';
import { Portal } from './Portal';
import { Service } from './Service';
import { listVersions } from './surfaces';
import { parseMinor, Truth } from './truth';

/** Generous, because all services release at once, and other tests share the machine. */
const EFFECT_TIMEOUT_MS = 240_000;
const POLL_INTERVAL_MS = 1000;

export interface Context {
  service: Service;
  portal: Portal;
  /** The state of `dev` before the event. */
  truth: Truth;
  /** Picks a value by the seed. */
  pick<T>(values: readonly T[]): T;
}

interface Event {
  /** Its relative frequency among the possible events. */
  weight: number;
  /** Optional. Defaults to always. */
  isPossible?(context: Context): unknown;
  /** Returns details for the report, if it has any. */
  play(context: Context): Promise<string | void>;
}

/** Thrown if Promotions refuses an event, or the event does not reach the cluster in time. */
export class NoEffectError extends Error {}

const isManual = ({ service }: Context) => service.setup.sync === 'manual';
const isPaused = ({ truth }: Context) => truth.canary === 'paused';

/** Ordinary things that happen to `dev`. */
export const EVENTS = {
  'good release': {
    weight: 5,
    play: context => release(context, { crashes: false }),
  },
  'crashing release': {
    weight: 2,
    play: context => release(context, { crashes: true }),
  },
  'crashing release, until its deadline': {
    weight: 2,
    isPossible: ({ truth }) => truth.replicas > 0,
    async play(context) {
      const version = await release(context, { crashes: true });
      await waitFor(
        `the deadline of ${version}`,
        async () => (await context.service.dev.read()).isPastDeadline,
      );
      context.service.dev.past.missedDeadline.add(version);
      return version;
    },
  },
  'commit without a sync': {
    weight: 3,
    isPossible: isManual,
    async play({ service, pick }) {
      const version = await service.build({ crashes: pick([false, true]) });
      await commit(service, version);
      return version;
    },
  },
  sync: {
    weight: 5,
    isPossible: ({ truth }) => truth.inGit !== truth.inTemplate,
    play: ({ service }) => service.dev.sync(),
  },
  'revert in git': {
    weight: 3,
    isPossible: findPreviousInGit,
    async play(context) {
      const version = (await findPreviousInGit(context))!;
      await deployByCommit(context, version);
      return `to ${version}`;
    },
  },
  'rollback in Argo CD': {
    weight: 3,
    // Argo CD refuses a rollback while the sync is automated.
    isPossible: async context =>
      isManual(context) && (await context.service.dev.findRollback()),
    play: async ({ service }) => (await service.dev.findRollback())!(),
  },
  'rollback in Promotions': {
    weight: 3,
    isPossible: context =>
      context.service.setup.kind === 'promoted' && findWayBack(context),
    async play(context) {
      const version = findWayBack(context)!;
      await promote(context, version, { rollback: true });
      return `to ${version}`;
    },
  },
  'kubectl set image': {
    weight: 3,
    isPossible: ({ service }) => service.versions.length > 1,
    async play({ service, truth, pick }) {
      const others = service.versions.filter(it => it !== truth.inTemplate);
      const version = pick(others.slice(-3));
      await service.dev.setImage(`${service.image}:${version}`);
      return version;
    },
  },
  'kubectl rollout undo': {
    weight: 2,
    isPossible: ({ service }) => service.dev.findPreviousTemplate(),
    play: ({ service }) => service.dev.undo(),
  },
  'kubectl rollout restart': {
    weight: 1,
    play: ({ service }) => service.dev.restart(),
  },
  'kubectl scale': {
    weight: 1,
    isPossible: ({ truth }) => truth.replicas > 0,
    async play({ service, truth }) {
      const replicas = truth.replicas === REPLICAS ? REPLICAS + 1 : REPLICAS;
      await service.dev.scale(replicas);
      return `to ${replicas}`;
    },
  },
  'kubectl scale to zero': {
    weight: 2,
    isPossible: ({ truth }) => truth.replicas > 0,
    play: ({ service }) => service.dev.scale(0),
  },
  'kubectl scale from zero': {
    weight: 12,
    isPossible: ({ truth }) => truth.replicas === 0,
    play: ({ service }) => service.dev.scale(REPLICAS),
  },
  'kubectl replace --force': {
    weight: 1,
    // A new Rollout skips its canary.
    isPossible: ({ service }) => !service.setup.hasRollout,
    play: ({ service }) => service.dev.recreate(),
  },
  'neighbor crashes': {
    weight: 1,
    isPossible: ({ service }) => !service.isNeighborCrashing,
    async play({ service }) {
      service.isNeighborCrashing = true;
    },
  },
  'neighbor recovers': {
    weight: 12,
    isPossible: ({ service }) => service.isNeighborCrashing,
    async play({ service }) {
      service.isNeighborCrashing = false;
    },
  },
  'canary is resumed': {
    weight: 25,
    isPossible: isPaused,
    play: ({ service }) => service.dev.resumeCanary(),
  },
  'canary is aborted': {
    weight: 20,
    isPossible: isPaused,
    play: ({ service }) => service.dev.abortCanary(),
  },
  'backend restarts': {
    weight: 1,
    play: ({ portal }) => portal.restart(),
  },
} satisfies Record<string, Event>;

export type EventName = keyof typeof EVENTS;

/** Picks one of the possible events by the seed. */
export async function pickEvent(context: Context): Promise<EventName> {
  const candidates: EventName[] = [];
  for (const [name, event] of Object.entries<Event>(EVENTS)) {
    if (!event.isPossible || (await event.isPossible(context))) {
      candidates.push(...Array(event.weight).fill(name));
    }
  }
  return context.pick(candidates);
}

/** Builds a version, and deploys it in the way that the team normally does. */
async function release(context: Context, options: { crashes: boolean }) {
  const version = await context.service.build(options);
  await (context.service.setup.kind === 'promoted'
    ? promote(context, version)
    : deployByCommit(context, version));
  return version;
}

async function commit({ repository, dev }: Service, version: string) {
  await repository.setVersion(dev.name, version);
  await dev.refresh();
}

async function deployByCommit(context: Context, version: string) {
  await commit(context.service, version);
  if (isManual(context)) {
    await context.service.dev.sync();
  }
  await waitForTemplate(context, version);
}

async function promote(context: Context, version: string, options = {}) {
  const { service, portal } = context;
  const { id: freight } = await waitFor(
    `the discovery of ${version}`,
    async () =>
      (await portal.use(service, listVersions)).find(
        it => it.version === version,
      ),
  );
  const request = { stage: service.dev.name, freight, ...options };
  const { promotion } = await portal
    .use(service, it => it.client.createPromotion(it.pipelineId, request))
    .catch(error => {
      throw error instanceof PromotionRefusedError
        ? new NoEffectError(`${version} was refused: ${error.message}`)
        : error;
    });
  try {
    await waitForPromoted(context, version);
  } catch (error) {
    if (error instanceof NoEffectError && promotion) {
      const stored = await portal.use(service, it =>
        it.client.getPromotion(promotion.id),
      );
      error.message += `. The promotion was ${JSON.stringify(stored)}`;
    }
    throw error;
  }
}

async function waitForPromoted(context: Context, version: string) {
  const { service } = context;
  // Such a promotion only writes git, and a webhook does the rest.
  if (service.setup.transport === 'selector') {
    await waitFor(
      `the commit of ${version}`,
      async () => (await service.dev.read()).inGit === version,
    );
    await service.dev.refresh();
  }
  await waitForTemplate(context, version);
}

function waitForTemplate({ service }: Context, version: string) {
  return waitFor(`the deployment of ${version}`, async () => {
    const { inGit, inTemplate } = await service.dev.read();
    return inGit === version && inTemplate === version;
  });
}

/** Polls less often than `until`, because many services wait at once. */
async function waitFor<T>(
  subject: string,
  poll: () => Promise<T | false | undefined>,
): Promise<T> {
  const end = Date.now() + EFFECT_TIMEOUT_MS;
  while (Date.now() < end) {
    const result = await poll();
    if (result) {
      return result;
    }
    await sleep(POLL_INTERVAL_MS);
  }
  throw new NoEffectError(`Timed out waiting for ${subject}`);
}

/** Returns the version that git had before its current one. */
async function findPreviousInGit({ service, truth }: Context) {
  const log = await service.repository.readLog(service.dev.name);
  return log.filter(it => it.version !== truth.inGit).at(-1)?.version;
}

/** Returns the newest version that has had a ready pod, and is lower than the one in git. */
function findWayBack({ service, truth }: Context) {
  return service.versions
    .slice(0, parseMinor(truth.inGit))
    .filter(it => service.dev.past.readyAt.has(it))
    .at(-1);
}
