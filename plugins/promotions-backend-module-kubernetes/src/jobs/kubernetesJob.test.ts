import { allowancesOf } from '../__testUtils__/allowancesOf';
import { findDisallowed } from './allowances';
import { jobConfig } from './config';

const valid = { cluster: 'test', namespace: 'shop', image: 'smoke:1' };

describe('kubernetes-job', () => {
  it.each([
    { user: 0 },
    { user: 'root' },
    { podLabels: { 'a b': 'c' } },
    { podLabels: { team: 'a b' } },
    { podLabels: { 'app.kubernetes.io/managed-by': 'helm' } },
    { podLabels: { 'batch.kubernetes.io/controller-uid': 'a' } },
    { podLabels: { 'job-name': 'a' } },
    { podAnnotations: { 'promotions/stage': 'prod' } },
    { podAnnotations: { note: 'x'.repeat(4001) } },
    { podAnnotations: { 'seccomp.security.alpha.kubernetes.io/pod': 'a' } },
    {
      podAnnotations: {
        'container.seccomp.security.alpha.kubernetes.io/task': 'a',
      },
    },
    {
      podAnnotations: {
        'container.apparmor.security.beta.kubernetes.io/task': 'a',
      },
    },
    { nodeSelector: { 'a b': 'c' } },
    { tolerations: [{ operator: 'Exists' }] },
    { tolerations: [{ key: 'a', operator: 'Exists', value: 'b' }] },
    { volumes: [{ mountPath: '/a', hostPath: { path: '/a' } }] },
    { volumes: [{ mountPath: 'a', emptyDir: {} }] },
    { volumes: [{ mountPath: '/a', secret: 'tls', emptyDir: {} }] },
    { volumes: Array(2).fill({ mountPath: '/a', emptyDir: {} }) },
    { privileged: true },
    { memory: '1 GB' },
    { cluster: 'test ' },
    { env: { TRACEPARENT: 'x' } },
  ])('rejects %j', config => {
    expect(() => jobConfig.parse(valid)).not.toThrow();
    expect(() => jobConfig.parse({ ...valid, ...config })).toThrow(
      Object.keys(config)[0],
    );
  });

  it.each<[string[], Record<string, string | boolean>, boolean]>([
    [[], { team: 'shop' }, false],
    [['team'], { team: 'shop' }, true],
    [['team'], { teams: 'shop' }, false],
    [['example.com/*'], { 'example.com/team': 'shop' }, true],
    [['inject=false'], { inject: false }, true],
    [['inject=false'], { inject: true }, false],
    [['role=test-*'], { role: 'test-1' }, true],
    [['*-team'], { role: 'admin-team' }, false],
  ])('with %j, allows the pod metadata %j: %s', (patterns, value, allowed) => {
    for (const key of ['podLabels', 'podAnnotations']) {
      const problems = findDisallowed(
        allowancesOf([
          { cluster: 'test', namespaces: ['shop'], [key]: patterns },
        ]),
        jobConfig.parse({ ...valid, [key]: value }),
      );
      expect(problems.map(({ path }) => path)).toEqual(
        allowed ? [] : [[key, ...Object.keys(value)]],
      );
    }
  });

  it('names the invalid configuration key', () => {
    expect(() => allowancesOf([{ cluster: 'test' }])).toThrow(
      'promotions.kubernetes.jobs[0].namespaces',
    );
  });
});
