import fs from 'node:fs';
import path from 'node:path';
import { readPage, readPages, ROOT } from './lib/pages';

/** Each service, its page, and the program by which tests would run it. */
const SERVICES = [
  ['Argo CD', 'argo-cd-and-flux', 'argocd'],
  ['Gitea', 'gitea-and-forgejo', 'gitea'],
  ['API server', 'kubernetes', 'kube-apiserver'],
  ['GitHub', 'github-and-gitlab', 'github-enterprise'],
  ['GitLab', 'github-and-gitlab', 'gitlab'],
  ['Azure DevOps', 'azure-devops', 'azure-devops'],
  ['Bitbucket', 'bitbucket', 'bitbucket'],
];

const programs = fs.readFileSync(
  path.join(ROOT, 'scripts/lib/programs.mjs'),
  'utf8',
);

/** The paragraph below the title. */
const noticeOf = (name: string) => readPage(name).text.split('\n\n')[1];

describe('whether an integration was tested against the real service', () => {
  it('is the first thing that its page says', () => {
    const silent = readPages()
      .map(({ name }) => name)
      .filter(name => name.startsWith('docs/integrations/'))
      .filter(
        name =>
          !/^\*\*(Tested|Not tested) against (a|the) real /.test(
            noticeOf(name),
          ),
      );

    expect(silent).toEqual([]);
  });

  it('says that CI only replays Flux', () => {
    const claim =
      /manual release test runs\s+\[Flux.*CI replays its recordings/;
    expect(programs).not.toMatch(/flux/i);
    expect(readPage('README.md').text).toMatch(claim);
    expect(noticeOf('docs/integrations/argo-cd-and-flux.md')).toMatch(claim);
  });

  it.each(SERVICES)(
    'agrees with the installed programs for %s',
    (service, page, program) => {
      const isReal = new RegExp(`^  '?${program}'?: `, 'm').test(programs);
      const [, real, simulated] =
        /The tests run a real (.*?), but \[only simulate\]\S+ (.*?)\./.exec(
          readPage('README.md').text.replace(/\s+/g, ' '),
        )!;
      const notice = noticeOf(`docs/integrations/${page}.md`);

      expect(isReal ? real : simulated).toContain(service);
      expect(notice).toMatch(
        isReal
          ? `**Tested against a real ${service}`
          : new RegExp(
              `Not tested against (a real ${service}|the real service)`,
            ),
      );
    },
  );
});
