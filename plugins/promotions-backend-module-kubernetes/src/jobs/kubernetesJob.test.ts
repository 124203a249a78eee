import { allowing } from '../__testUtils__/allowing';
import { jobConfig } from './config';

const valid = { cluster: 'test', namespace: 'shop', image: 'smoke:1' };

describe('kubernetes-job', () => {
  it.each([
    { user: 0 },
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
  ])('refuses %j', config => {
    expect(() => jobConfig.parse(valid)).not.toThrow();
    expect(() => jobConfig.parse({ ...valid, ...config })).toThrow(
      Object.keys(config)[0],
    );
  });

  it('names what is wrong in the configuration', () => {
    expect(() => allowing([{ cluster: 'test' }])).toThrow(
      'promotions.kubernetes.jobs[0].namespaces',
    );
  });
});
