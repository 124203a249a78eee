import { isSameRepository, toHttpUrl } from './sameRepository';

const AZURE = 'https://dev.azure.com/acme/My%20Shop/_git/deploy';
const BITBUCKET = 'https://git.example.com/scm/SHOP/deploy.git';

describe('toHttpUrl', () => {
  it.each([
    ['git@github.com:acme/gitops.git', 'https://github.com/acme/gitops.git'],
    ['ssh://git@ssh.github.com:443/a/b', 'https://github.com/a/b'],
    ['ssh://git@example.com:2222/a/b', 'https://example.com/a/b'],
    ['ssh://git@git.example.com:7999/SHOP/deploy.git', BITBUCKET],
    ['git@ssh.dev.azure.com:v3/acme/My%20Shop/deploy', AZURE],
    ['acme@vs-ssh.visualstudio.com:v3/acme/My%20Shop/deploy', AZURE],
    ['https://ada:secret@example.com/a/b/', 'https://example.com/a/b'],
    ['/srv/git/deploy', undefined],
  ])('converts %s', (address, url) => {
    expect(toHttpUrl(address)).toBe(url);
  });
});

describe('isSameRepository', () => {
  it.each([
    [AZURE, 'git@ssh.dev.azure.com:v3/acme/My%20Shop/deploy'],
    [AZURE, 'ssh://git@ssh.dev.azure.com/v3/acme/My Shop/deploy'],
    [AZURE, 'acme@vs-ssh.visualstudio.com:v3/acme/My%20Shop/deploy'],
    [AZURE, 'https://acme@dev.azure.com/acme/My%20Shop/_git/deploy'],
    [AZURE, 'https://acme.visualstudio.com/My%20Shop/_git/deploy'],
    [
      AZURE,
      'https://acme.visualstudio.com/DefaultCollection/My%20Shop/_git/deploy',
    ],
    ['https://dev.azure.com/a/_git/b', 'git@ssh.dev.azure.com:v3/a/b/b'],
    ['https://dev.azure.com/a/_git/a', 'git@ssh.dev.azure.com:v3/a/a/a'],
    ['https://tfs/tfs/All/a/_git/b', 'ssh://tfs:22/tfs/All/a/_git/b'],
    [BITBUCKET, 'ssh://git@git.example.com:7999/shop/deploy.git'],
    [BITBUCKET, 'git@ssh.example.com:shop/deploy.git'],
    ['https://a/bitbucket/scm/~ada/b.git', 'ssh://git@a:7999/~ada/b.git'],
    ['https://example.com/gitlab/acme/b.git', 'git@example.com:acme/b.git'],
    ['https://example.com/Acme/b.git', 'http://gitea.gitea.svc:3000/acme/b/'],
    ['oci://ghcr.io/acme/charts', 'ghcr.io/acme/charts/'],
  ])('matches %s with %s', (a, b) => {
    expect([isSameRepository(a, b), isSameRepository(b, a)]).toEqual([
      true,
      true,
    ]);
  });

  it.each([
    [AZURE, 'git@ssh.dev.azure.com:v3/other/My%20Shop/deploy'],
    [AZURE, 'https://other.visualstudio.com/My%20Shop/_git/deploy'],
    [AZURE, 'https://dev.azure.com/acme/_git/deploy'],
    [BITBUCKET, 'ssh://git@git.example.com:7999/eshop/deploy.git'],
    ['https://example.com/acme/team/b', 'https://example.com/team/b'],
    ['https://example.com/acme/b', 'git@example.com:b'],
    ['https://charts.example.com', 'https://charts.example.org'],
    ['ghcr.io/acme/charts', 'quay.io/acme/charts'],
    [BITBUCKET, ''],
  ])('distinguishes %s from %s', (a, b) => {
    expect([isSameRepository(a, b), isSameRepository(b, a)]).toEqual([
      false,
      false,
    ]);
  });
});
