import { GitSource } from '../argocdApi/inventory';
import { draftSpec } from './draftSpec';
import { Member } from './member';

const repository = 'https://git.example.com/acme/gitops.git';

/** Drafts dev and prod. The grants cover every image, and only prod's folder. */
function draft(
  source: Partial<GitSource>,
  images = ['acme/shop', 'acme/shop'],
) {
  const stages = ['dev', 'prod'].map(name => {
    const member: Member = {
      instance: 'main',
      cluster: 'main',
      namespace: 'argocd',
      name: `shop-${name}`,
      project: 'default',
      labels: {},
      destination: {},
      source: { repository, path: name, tool: 'Kustomize', ...source },
    };
    return { name, members: [member] };
  });
  return draftSpec(
    stages,
    new Map(stages.map(({ members }, n) => [members[0], images[n]])),
    { mayPoll: () => true, mayFillIn: (_, folder) => folder === 'prod' },
  );
}

it('fills in the files of only the stages that a grant covers', () => {
  const { spec, notes } = draft({ branch: 'live' });

  expect(spec.stages.map(it => it.promotion)).toEqual([
    { strategy: 'external', argocd: { cluster: 'main', name: 'shop-dev' } },
    {
      strategy: 'external',
      repository,
      branch: 'live',
      kustomize: { path: 'prod' },
      argocd: { cluster: 'main', name: 'shop-prod' },
    },
  ]);
  expect(notes).toEqual([expect.stringMatching(/^To promote to dev, add/)]);
});

it('says that it does not know the default branch', () => {
  expect(draft({}).notes).toContainEqual(expect.stringContaining('`branch`'));
});

it('does not choose between a registry and its mirror', () => {
  const { spec } = draft({}, ['acme/shop', 'mirror/shop']);

  expect(spec.image).toBeUndefined();
  expect(spec.stages[1].promotion.argocd).toMatchObject({
    revisionFrom: 'image:mirror/shop',
  });
});
