import { Link } from './chain';
import { ChainContext } from './context';
import { describeIgnoredEdit } from './gitChart';

const URL = 'https://git.example.com/acme/gitops.git';

it.each<[string, object, boolean]>([
  ['app/values.yaml', {}, true],
  ['app/templates/pod.yaml', {}, true],
  ['app/Chart.yaml#appVersion', {}, true],
  ['values.yaml', { chart: '.' }, true],
  ['prod.yaml', { valuesFiles: ['./prod.yaml'] }, true],
  ['app/values.yaml', { reconcileStrategy: 'Revision' }, false],
  ['app/values.yaml app/Chart.yaml#version', {}, false],
  ['app/release.yaml', {}, false],
  ['app2/values.yaml', {}, false],
])('an edit of %s with %j is ignored: %s', (edits, spec, isIgnored) => {
  const chain = [
    { kind: 'GitRepository', object: { spec: { url: URL } } },
    { kind: 'HelmChart', object: { spec: { chart: './app/', ...spec } } },
  ] as Link[];
  const fields = edits.split(' ').map(edit => {
    const [path, key = 'tag'] = edit.split('#');
    return { path, key: [key] };
  });
  const push = { repository: URL, isProposal: false, fields };
  const context = { declaredPushes: () => [push] } as ChainContext;

  expect(Boolean(describeIgnoredEdit(chain, context))).toBe(isIgnored);
});
