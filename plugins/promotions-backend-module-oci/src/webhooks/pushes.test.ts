import { matchesSubscription, pushedIn } from './pushes';

const target = { repository: 'acme/shop', tag: '1.0.0' };
const harbor = { repository: { name: 'shop', repo_full_name: 'acme/shop' } };
const triggers = (event: unknown, repository: string) =>
  matchesSubscription(pushedIn(event), {
    uses: 'image',
    config: { repository },
  });

it.each(
  Object.entries({
    GitLab: { events: [{ action: 'delete' }, { action: 'push', target }] },
    Azure: { action: 'push', target },
    'Docker Hub': {
      push_data: { tag: '1.0.0' },
      repository: { repo_name: 'acme/shop' },
    },
    GHCR: {
      action: 'published',
      package: { name: 'shop', namespace: 'Acme' },
      repository: {},
    },
    'GHCR, as registry_package': {
      registry_package: { name: 'shop', namespace: 'Acme' },
    },
    Harbor: { type: 'PUSH_ARTIFACT', event_data: harbor },
    'Harbor, as a CloudEvent': { type: 'harbor.artifact.pushed', data: harbor },
    Quay: {
      repository: 'acme/shop',
      docker_url: 'quay.io/acme/shop',
      updated_tags: ['1.0.0'],
    },
    Artifactory: {
      domain: 'docker',
      event_type: 'pushed',
      data: { repo_key: 'local', image_name: 'shop' },
    },
    ECR: { detail: { 'action-type': 'PUSH', 'repository-name': 'acme/shop' } },
    Google: {
      message: {
        data: btoa(
          '{"action":"INSERT","tag":"us-docker.pkg.dev/acme/shop:1.0.0"}',
        ),
      },
    },
  }),
)('a push to %s triggers matching subscriptions', (_, event) => {
  expect(triggers(event, 'registry.example/acme/shop')).toBe(true);
  expect(triggers(event, 'registry.example/acme/workshop')).toBe(false);
});

it.each([
  { events: [{ action: 'pull', target }] },
  { type: 'PULL_ARTIFACT', event_data: harbor },
  { action: 'ping' },
  { message: { data: '?' } },
  null,
])('%j triggers nothing', event => {
  expect(pushedIn(event)).toEqual([]);
});
