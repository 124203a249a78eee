import { Journey } from '../lib/Journey';
import { World } from '../lib/World';

/** Edits the overlays in ways that keep the version. */
export async function playHarmlessEdits(
  journey: Journey,
  { git, service }: World,
) {
  await journey.publish('1.0.0');
  const { digest } = service.buildOf('1.0.0')!;

  await journey.step('Renovate pins prod before its first promotion', () =>
    git.editImage('prod', { digest }),
  );
  await journey.step('A user unpins dev', () =>
    git.editImage('dev', { digest: undefined }),
  );
  await journey.step('Dev moves to a mirror', () =>
    git.editImage('dev', { newName: 'mirror.test/cache/app' }),
  );
  await journey.step('Renovate pins dev', () =>
    git.editImage('dev', { digest }),
  );
  await journey.step('Staging keeps only the digest', () =>
    git.editImage('staging', { newTag: undefined }),
  );
  await journey.step('Staging gets more replicas', () =>
    git.setReplicas('staging', 3),
  );
  await journey.step('Another team commits', () =>
    git.commit({ 'billing/dev/values.yaml': 'tag: 0.9.0\n' }),
  );

  await journey.publish('1.1.0');
}
