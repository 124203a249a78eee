import {
  parseJson,
  readAddress,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';

const text = z.string().min(1).max(1024);

/**
 * Ignores layers and pulls. Counting pulls would make each poll trigger the
 * next.
 */
const notification = z
  .object({
    action: z.enum(['push', 'chart_push']),
    target: z.object({ repository: text, tag: text }),
  })
  .transform(({ target }) => [target.repository]);

const harbor = z
  .object({ repository: z.object({ repo_full_name: text }) })
  .transform(({ repository }) => [repository.repo_full_name]);

const github = z
  .object({ name: text, namespace: text })
  .transform(({ namespace, name }) => [`${namespace}/${name}`]);

const google = z
  .object({ action: z.literal('INSERT'), tag: text })
  .transform(({ tag }) => [tag.replace(/^[^/]*\//, '').replace(/:[^:]*$/, '')]);

const formats: Record<string, z.ZodType<string[]>> = {
  distribution: z
    .object({ events: z.array(notification.catch([])) })
    .transform(({ events }) => events.flat()),
  azure: notification,
  dockerHub: z
    .object({
      push_data: z.object({}),
      repository: z.object({ repo_name: text }),
    })
    .transform(({ repository }) => [repository.repo_name]),
  github: z.object({ package: github }).transform(event => event.package),
  githubRegistry: z
    .object({ registry_package: github })
    .transform(event => event.registry_package),
  gitea: z
    .object({
      action: z.literal('created'),
      package: z.object({ name: text, owner: z.object({ login: text }) }),
    })
    .transform(({ package: { owner, name } }) => [`${owner.login}/${name}`]),
  harbor: z
    .object({ type: z.literal('PUSH_ARTIFACT'), event_data: harbor })
    .transform(event => event.event_data),
  harborCloudEvent: z
    .object({ type: z.literal('harbor.artifact.pushed'), data: harbor })
    .transform(({ data }) => data),
  artifactory: z
    .object({
      event_type: z.enum(['pushed', 'promoted']),
      data: z.object({ image_name: text }),
    })
    .transform(({ data }) => [data.image_name]),
  ecr: z
    .object({
      detail: z.object({
        'action-type': z.enum(['PUSH', 'REPLICATE']),
        'repository-name': text,
      }),
    })
    .transform(({ detail }) => [detail['repository-name']]),
  google,
  pubSub: z
    .object({ message: z.object({ data: z.string() }) })
    .transform(({ message }) =>
      parseJson(Buffer.from(message.data, 'base64').toString()),
    )
    .pipe(google),
  quayOrScript: z
    .object({ repository: text })
    .transform(({ repository }) => [repository]),
};

/**
 * Returns the repository names of a push event, or none for any other event.
 */
export function pushedIn(event: unknown): string[] {
  const names = Object.values(formats).flatMap(
    format => format.safeParse(event).data ?? [],
  );
  return [...new Set(names.map(name => name.toLowerCase()))];
}

/**
 * Matches by name suffix: mirrors and virtual repositories have other hosts and
 * prefixes than the event, and an extra poll is harmless.
 */
export function matchesSubscription(
  pushed: string[],
  { uses, config }: { uses: string; config: unknown },
): boolean {
  if (uses !== 'image' && uses !== 'chart') {
    return false;
  }
  const { repository, chart } = config as {
    repository: string;
    chart?: string;
  };
  return [repository, chart ?? readAddress(repository)?.url].some(own =>
    pushed.some(name => `/${own}`.toLowerCase().endsWith(`/${name}`)),
  );
}
