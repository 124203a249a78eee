import { stringify } from 'yaml';
import { prerequisitesOf } from './prerequisites';

const document = (stage: object, subscription?: object) =>
  stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name: 'shop' },
    spec: {
      origins: subscription && [{ name: 'web', subscriptions: [subscription] }],
      stages: [{ name: 'dev', ...stage }],
    },
  });
const steps = (...list: object[]) => ({ promotion: { steps: list } });
const open = (repository: string) =>
  steps({ uses: 'git-open-pr', with: { repository, targetBranch: 'main' } });
const argocd = { cluster: 'main', namespace: 'argocd', name: 'web' };

describe('prerequisitesOf', () => {
  it.each([
    ['built-in steps', document(steps({ uses: 'fail' })), [], []],
    [
      'a subscription and a condition',
      document(
        { conditions: [{ type: 'Healthy', uses: 'argocd', with: argocd }] },
        { image: { repository: 'nginx' } },
      ),
      ['kubernetes', 'oci'],
      [],
    ],
    ['the shorthand `image`', `${document({})}  image: nginx\n`, ['oci'], []],
    [
      'an invalid document',
      document(steps({ uses: 'kustomize-build' })),
      ['helm'],
      ['kustomize'],
    ],
    [
      'a pull request',
      document(open('https://gitlab.example.com/shop/deploy.git')),
      ['git', 'gitlab'],
      ['git'],
    ],
  ])('lists the modules and programs of %s', (_, text, modules, programs) => {
    expect(prerequisitesOf([text])).toEqual({
      modules,
      programs,
      hasUnknownForge: false,
    });
  });

  it.each([
    ['azure', 'https://dev.azure.com/acme/shop/_git/deploy'],
    ['bitbucket-cloud', 'https://bitbucket.org/acme/deploy.git'],
    ['bitbucket-server', 'https://bitbucket.example.com/scm/shop/deploy.git'],
  ])('lists the module %s for %s', (name, url) => {
    const { modules } = prerequisitesOf([document(open(url))]);
    expect(modules).toEqual(['git', name]);
  });

  it('does not guess the forge of another host', () => {
    expect(
      prerequisitesOf([document(open('https://git.example.com/deploy.git'))]),
    ).toMatchObject({ modules: ['git'], hasUnknownForge: true });
  });
});
