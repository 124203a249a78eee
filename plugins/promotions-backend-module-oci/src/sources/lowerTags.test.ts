import { Artifact } from '@promotions/backstage-plugin-promotions-common';
import { DiscoveryInput } from '@promotions/backstage-plugin-promotions-node';
import { BuildIndex } from './BuildIndex';
import { imageConfig } from './config';
import { discover } from './discover';
import { tagOf } from './withdrawals';

const base = { name: 'shop', repository: 'registry.example.com/shop' };

/** Starts with the state that an earlier release stored for `discovered`. */
function upgraded(select: string, discovered: string[], others: string[] = []) {
  const selection = {
    ...imageConfig.parse({ repository: base.repository, select }),
    kind: 'image' as const,
  };
  const digests = new Map([...discovered, ...others].map(tag => [tag, tag]));
  const buildOf = (tag: string) => ({
    kind: 'image' as const,
    digest: `sha256:${digests.get(tag)}`,
    platforms: [],
  });
  const index: BuildIndex = {
    tags: async () => [...digests.keys()],
    digest: async tag => buildOf(tag).digest,
    build: async tag => buildOf(tag),
  };
  const artifactOf = ({ tag, digest }: { tag: string; digest: string }) =>
    ({ kind: 'image', ...base, tag, digest }) satisfies Artifact;
  const builds = discovered.map(tag => ({ ...buildOf(tag), tag }));
  const known: Artifact[] = builds.map(artifactOf);
  let cursor: unknown = {
    watched: JSON.stringify(selection, Object.keys(selection).sort()),
    newest: builds.at(-1),
  };
  return {
    push: (tag: string, digest = tag) => digests.set(tag, digest),
    async poll(order?: DiscoveryInput['order']) {
      const found = await discover(
        index,
        selection,
        {
          cursor,
          order,
          known: known.map(artifact => ({ artifact, withdrawn: false })),
        },
        { base, artifactOf },
      );
      cursor = found.cursor;
      known.push(...found.artifacts);
      return found.artifacts.map(tagOf);
    },
  };
}

describe('after an upgrade', () => {
  it('discovers only the lower tags that are pushed later', async () => {
    const { poll, push } = upgraded('semver', ['1.9.0', '2.0.0'], ['1.0.0']);
    push('1.9.0', 'rebuilt-long-ago');
    expect(await poll()).toEqual(['2.0.0']);
    expect(await poll()).toEqual(['2.0.0']);
    push('1.9.1');
    expect(await poll()).toEqual(['1.9.1', '2.0.0']);
    push('1.9.1', 'rebuilt');
    expect(await poll()).toEqual(['1.9.1', '2.0.0']);
  });

  it('leaves out a lower tag until the newest freight is comparable', async () => {
    const { poll, push } = upgraded('lexical', ['main-m']);
    await poll();
    push('main-a');
    expect(await poll()).toEqual(['main-m']);
    push('main-z');
    await poll();
    push('main-b');
    expect(await poll()).toEqual(['main-b', 'main-z']);
  });

  it.each(['BuildTime', 'Arrival'] as const)(
    'leaves out a lower tag with the order %s',
    async order => {
      const { poll, push } = upgraded('semver', ['2.0.0']);
      await poll(order);
      push('1.9.1');
      expect(await poll(order)).toEqual(['2.0.0']);
    },
  );
});
