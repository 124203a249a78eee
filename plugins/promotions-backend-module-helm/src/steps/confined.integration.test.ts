import { createServer, Server } from 'node:http';
import { AddressInfo } from 'node:net';
import { createChartWorkspace } from '../__testUtils__/chartWorkspace';
import { archive, SUBCHART } from '../__testUtils__/tar';

const work = createChartWorkspace();

describe('helm-template can access only the chart and its values', () => {
  const requests: string[] = [];
  let server: Server;
  let address: string;
  beforeAll(async () => {
    server = createServer((request, response) => {
      requests.push(request.url ?? '');
      response.end('{}');
    });
    await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve));
    const { port } = server.address() as AddressInfo;
    address = `http://127.0.0.1:${port}`;
  });
  afterAll(() => new Promise(resolve => server.close(resolve)));

  beforeEach(() => {
    requests.length = 0;
  });
  afterEach(() => {
    jest.restoreAllMocks();
    if (requests.length > 0) {
      throw new Error(`Helm requested ${requests.join(', ')}`);
    }
  });

  it('no cluster and no host configuration', async () => {
    work.write(
      '../kubeconfig',
      `apiVersion: v1
kind: Config
current-context: it
clusters: [{ name: it, cluster: { server: '${address}' } }]
contexts: [{ name: it, context: { cluster: it, user: it, namespace: mine } }]
users: [{ name: it, user: { token: secret } }]
`,
    );
    jest.replaceProperty(process, 'env', {
      ...process.env,
      KUBECONFIG: work.resolve('kubeconfig'),
      HELM_NAMESPACE: 'other',
      HELM_KUBEAPISERVER: address,
      HELM_KUBETOKEN: 'secret',
      HELM_DEBUG: 'true',
      KUBERNETES_SERVICE_HOST: '127.0.0.1',
      KUBERNETES_SERVICE_PORT: new URL(address).port,
    });
    work.chart({
      'templates/x.yaml':
        'kind: X\nfound: {{ lookup "v1" "Secret" "default" "x" | toJson }}\n',
    });
    const rendered = await work.render();
    expect(rendered).toContain('found: {}');
    expect(rendered).toContain('namespace: default');
  });

  it('no environment variables and no DNS', async () => {
    work.chart({
      'templates/x.yaml':
        'kind: X\nhost: {{ getHostByName "localhost" | quote }}\n',
    });
    expect(await work.render()).toContain('host: ""');
    work.chart({ 'templates/x.yaml': 'home: {{ env "HOME" }}\n' });
    await expect(work.run()).rejects.toThrow('function "env" not defined');
  });

  it('no values files by URL', async () => {
    await expect(
      work.run({ valuesFiles: [`${address}/values.yaml`] }),
    ).rejects.toThrow(`File '${address}/values.yaml' not found`);
    // Helm would treat the part after the comma as a URL.
    const path = `a,${address}/values.yaml`;
    work.write(path, 'replicas: 5\n');
    expect(await work.render({ valuesFiles: [path] })).toContain('replicas: 5');
  });

  const schema = (content: object) => JSON.stringify(content);

  it.each([
    ['$ref', { properties: { a: { $ref: 'ADDRESS/x.json' } } }],
    ['$ref', { $ref: 'file:///etc/hosts' }],
    ['$ref', { $id: 'ADDRESS/', allOf: [{ $ref: 'x.json' }] }],
    ['$dynamicRef', { $dynamicRef: 'ADDRESS/x.json' }],
    ['$schema', { $schema: 'ADDRESS/x.json' }],
  ])(
    'no external %s in the schema of a chart or subchart',
    async (_key, content) => {
      const text = schema(content).replace('ADDRESS', address);
      work.chart({ 'values.schema.json': text });
      await expect(work.run()).rejects.toMatchObject({
        name: 'TerminalError',
        message: expect.stringMatching(
          /^charts\/app\/values.schema.json references '.*', but external references are not allowed/,
        ),
      });
      work.chart({
        'values.schema.json': '{}',
        'charts/sub/Chart.yaml': 'apiVersion: v2\nname: sub\nversion: 1.0.0\n',
        'charts/sub/values.schema.json': text,
      });
      await expect(work.run()).rejects.toThrow(
        'charts/app/charts/sub/values.schema.json references',
      );
      await work.run({ skipSchemaValidation: true });
    },
  );

  it('allows internal schema references', async () => {
    work.chart({
      'values.schema.json': schema({
        $schema: 'https://json-schema.org/draft/2020-12/schema',
        $id: `${address}/values.schema.json`,
        $defs: { count: { type: 'integer' } },
        properties: {
          replicas: { $ref: '#/$defs/count' },
          $ref: { type: 'string' },
        },
      }),
    });
    expect(await work.render()).toContain('replicas: 1');
    await expect(work.run({ values: { replicas: 'x' } })).rejects.toThrow(
      'got string, want integer',
    );
  });

  describe('subchart archives', () => {
    it('are rendered if they have no schema', async () => {
      work.chart({
        'charts/sub-1.0.0.tgz': archive(SUBCHART),
        'files/data.tgz': Buffer.from('whatever'),
      });
      expect(await work.render()).toContain('kind: Sub');
    });

    it('are rendered with skipSchemaValidation', async () => {
      work.chart({
        'charts/sub-1.0.0.tgz': archive({
          ...SUBCHART,
          'sub/values.schema.json': schema({ $ref: `${address}/x.json` }),
        }),
      });
      expect(await work.render({ skipSchemaValidation: true })).toContain(
        'kind: Sub',
      );
    });
  });
});
