import { evaluateExpression } from '@promotions/backstage-plugin-promotions-common/internal';
import { parse, stringify } from 'yaml';
import { importPipelines } from '../../importPipelines';

/** Imports a stage that is verified by a template with these metrics. */
function importMetrics(
  metrics: object[],
  options: {
    template?: object;
    verification?: object;
    kind?: string;
    steps?: object[];
  } = {},
) {
  const {
    kind = 'AnalysisTemplate',
    steps = [{ uses: 'compose-output', config: { a: 'b' } }],
  } = options;
  const resource = (type: string, name: string, spec: object) => ({
    apiVersion: `${type === kind ? 'argoproj.io' : 'kargo.akuity.io'}/v1alpha1`,
    kind: type,
    metadata: { name, namespace: 'shop' },
    spec,
  });
  const origin = { kind: 'Warehouse', name: 'app' };
  const text = [
    resource(kind, 'checks', { ...options.template, metrics }),
    resource('Warehouse', 'app', {
      subscriptions: [{ image: { repoURL: 'ghcr.io/example/shop' } }],
    }),
    resource('Stage', 'dev', {
      vars: [{ name: 'domain', value: 'example.com' }],
      requestedFreight: [{ origin, sources: { direct: true } }],
      promotionTemplate: { spec: { steps } },
      verification: {
        analysisTemplates: [{ kind, name: 'checks' }],
        ...options.verification,
      },
    }),
  ]
    .map(each => stringify(each))
    .join('---\n');
  const { pipelines, findings, configuration } = importPipelines([
    { file: 'kargo.yaml', text },
  ]);
  expect(pipelines[0].errors).toEqual([]);
  const { verification } = parse(pipelines[0].text).spec.stages[0];
  const lines = (wanted: string) =>
    findings
      .filter(finding => finding.kind === wanted)
      .map(({ line }) => text.split('\n')[line - 1].trim());
  return {
    ...verification,
    configuration,
    untranslated: lines('untranslated'),
    changed: lines('changed'),
  };
}

const prometheus = { address: 'https://metrics.example.com/', query: 'up' };
const web = { url: 'https://shop.example.com/status' };
const vector = (...values: string[]) => ({
  data: { result: values.map(value => ({ value: [1, value] })) },
});

/** Evaluates the translated check, and the value that it shows. */
function measure(metric: object, body: unknown, status = 200) {
  const { tasks, untranslated } = importMetrics([{ name: 'check', ...metric }]);
  expect(untranslated).toEqual([]);
  const { successExpression, outputs } = tasks[0].with;
  const response = { status, body };
  const passes = evaluateExpression(successExpression, { response });
  if (passes && outputs) {
    expect(evaluateExpression(outputs.value, { response })).toBeDefined();
  }
  return passes;
}

describe('AnalysisTemplates', () => {
  it('become repeated tasks, with the arguments of the stage and the template', () => {
    const { tasks, untranslated, configuration } = importMetrics(
      [
        {
          name: 'Error rate',
          count: '{{ args.count }}',
          interval: '30s',
          initialDelay: '1m',
          failureLimit: 2,
          successCondition: 'result[0] < {{args.limit}}',
          provider: {
            prometheus: {
              address: 'https://{{args.host}}',
              query: 'errors{version="{{args.tag}}"}',
              headers: [
                { key: 'Authorization', value: 'Bearer {{args.token}}' },
              ],
            },
          },
        },
      ],
      {
        kind: 'ClusterAnalysisTemplate',
        template: {
          args: [
            { name: 'count', value: '5' },
            { name: 'limit', value: '0.5' },
            {
              name: 'token',
              valueFrom: { secretKeyRef: { name: 'metrics', key: 'token' } },
            },
          ],
        },
        verification: {
          args: [
            { name: 'limit', value: '0.05' },
            { name: 'host', value: 'metrics.${{ vars.domain }}' },
            {
              name: 'tag',
              value: '${{ imageFrom("ghcr.io/example/shop").Tag }}',
            },
          ],
        },
      },
    );

    expect(untranslated).toEqual([]);
    expect(tasks).toMatchObject([
      {
        id: 'error-rate',
        uses: 'http',
        repeat: {
          count: 5,
          interval: '30s',
          initialDelay: '1m',
          failureLimit: 2,
        },
        with: {
          url: 'https://metrics.example.com/api/v1/query',
          query: { query: 'errors{version="${{ freight.images.shop.tag }}"}' },
          headers: {
            Authorization: 'Bearer ${{ secrets.shop_metrics_token }}',
          },
          successExpression:
            'double(response.body.data.result[0].value[1]) < 0.05',
        },
      },
    ]);
    expect(configuration).toContain('metrics.example.com');
    expect(configuration).toContain('shop_metrics_token');
  });

  it.each([
    ['result[0] < 1', ['0.5'], ['1']],
    ['result[0] == 1', ['1'], ['0']],
    ['result[0] * 100 >= 95', ['0.96'], ['NaN']],
    ['len(result) == 0 || result[0] > 1', [], ['1']],
    ['isNaN(result[0]) or result[0] > 1', ['NaN'], ['1']],
    ['!isInf(result[0])', ['1'], ['+Inf']],
    ['result[0] > 1', ['+Inf'], ['-Inf']],
    ['result[0] <= 1', ['1'], ['NaN']],
    ['all(result, # < 5)', ['1', '4'], ['1', '5']],
  ])('keep the meaning of %s for Prometheus', (successCondition, good, bad) => {
    const metric = { successCondition, provider: { prometheus } };
    expect(measure(metric, vector(...good))).toBe(true);
    expect(measure(metric, vector(...bad))).toBe(false);
  });

  it('read a scalar, and fail if only a failure condition matches', () => {
    const metric = { failureCondition: 'result > 2', provider: { prometheus } };
    expect(measure(metric, { data: { result: [1, '2'] } })).toBe(true);
    expect(measure(metric, { data: { result: [1, '3'] } })).toBe(false);
  });

  it.each([
    ['{$.status}', "result == 'up'", { status: 'up' }, { status: 'down' }],
    [
      '{$.a[1].n}',
      'asInt(result) >= 2',
      { a: [0, { n: '2' }] },
      { a: [0, { n: 1 }] },
    ],
    ['{.n}', 'result < 200', { n: 199.5 }, { n: 200 }],
    [undefined, 'default(result.n, 0) < 1', {}, { n: 1 }],
    ['{$}', 'isNil(result.error)', {}, { error: 'down' }],
  ])(
    'keep the meaning of %s and %s for web',
    (jsonPath, successCondition, good, bad) => {
      const metric = {
        successCondition,
        provider: { web: { ...web, jsonPath } },
      };
      expect(measure(metric, good)).toBe(true);
      expect(measure(metric, bad)).toBe(false);
      expect(measure(metric, good, 503)).toBe(false);
    },
  );

  it('do not pass a failure condition if the JSON path is missing', () => {
    const metric = {
      failureCondition: "result == 'down'",
      provider: { web: { ...web, jsonPath: '{$.status}' } },
    };
    expect(measure(metric, { status: 'up' })).toBe(true);
    expect(() => measure(metric, {})).toThrow(/status/);
  });

  it('are left out of a stage without steps, where Kargo does not run them', () => {
    const { tasks, changed } = importMetrics(
      [{ name: 'check', provider: { web } }],
      { steps: [] },
    );
    expect(tasks).toBeUndefined();
    expect(changed).toContain('verification:');
  });

  it('report the metadata and pull policy of a Job as differences', () => {
    const containers = [{ image: 'alpine', imagePullPolicy: 'Always' }];
    const job = {
      metadata: { labels: { team: 'shop' } },
      spec: { template: { spec: { containers } } },
    };
    const { untranslated, changed } = importMetrics([
      { name: 'tests', provider: { job } },
    ]);
    expect(untranslated).toEqual([]);
    expect(changed).toEqual(
      expect.arrayContaining(['metadata:', 'imagePullPolicy: Always']),
    );
  });

  it('decide a condition on a quoted argument for each version', () => {
    const failureCondition = '"{{args.tag}}" endsWith "-rc" && result > 0';
    const value = '${{ imageFrom("ghcr.io/example/shop").Tag }}';
    const { tasks } = importMetrics(
      [{ name: 'check', failureCondition, provider: { web } }],
      { verification: { args: [{ name: 'tag', value }] } },
    );
    const passes = (tag: string) =>
      evaluateExpression(
        tasks[0].with.successExpression.replace(/\$\{\{.*?\}\}/, tag),
        { response: { status: 200, body: 1 } },
      );

    expect(passes('1.0.0')).toBe(true);
    expect(passes('1.0.0-rc')).toBe(false);
  });

  it('translate a Job, and report its unsupported fields', () => {
    const container = {
      name: 'test',
      image: 'ghcr.io/example/tests',
      args: ['--url=$(URL)', '$$(URL) $(date)'],
      env: [{ name: 'URL', value: 'https://shop.example.com' }],
      volumeMounts: [{ name: 'cases', mountPath: '/cases' }],
      workingDir: '/tests',
    };
    const pod = {
      restartPolicy: 'Never',
      serviceAccountName: 'tester',
      securityContext: { runAsUser: 1000, runAsNonRoot: true },
      containers: [container],
      volumes: [{ name: 'cases', configMap: { name: 'test-cases' } }],
    };
    const spec = {
      backoffLimit: 1,
      activeDeadlineSeconds: 90,
      template: { spec: pod },
    };

    const { tasks, untranslated, configuration } = importMetrics([
      { name: 'tests', provider: { job: { spec } } },
    ]);

    expect(tasks).toEqual([
      {
        id: 'tests',
        uses: 'kubernetes-job',
        retry: { limit: 1, timeout: '90s' },
        with: {
          cluster: 'main',
          namespace: 'shop',
          image: 'ghcr.io/example/tests',
          args: ['--url=https://shop.example.com', '$(URL) $(date)'],
          env: { URL: 'https://shop.example.com' },
          serviceAccount: 'tester',
          user: 1000,
          volumes: [{ mountPath: '/cases', configMap: 'test-cases' }],
        },
      },
    ]);
    expect(untranslated).toEqual(['workingDir: /tests']);
    expect(configuration).toContain('test-cases');
  });

  it.each([
    [{ provider: { datadog: { query: 'errors' } } }, 'datadog:'],
    [
      { provider: { web: { ...web, jsonPath: '{$..a}' } } },
      'jsonPath: "{$..a}"',
    ],
    [{ provider: { web: { url: '{{args.none}}' } } }, 'url: "{{args.none}}"'],
    [
      { provider: { web }, successCondition: 'now() > 1' },
      'successCondition: now() > 1',
    ],
    [{ provider: { web }, count: 500, interval: '1s' }, 'count: 500'],
  ])('block verification and report the line for %j', (metric, line) => {
    const { tasks, untranslated } = importMetrics([
      { name: 'check', ...metric },
    ]);
    expect(tasks).toMatchObject([{ id: 'check', uses: 'fail' }]);
    expect(untranslated).toEqual([line]);
  });

  it('report every field that blocks a Job, and grant nothing', () => {
    const field = (fieldPath: string) => ({ fieldRef: { fieldPath } });
    const container = {
      image: 'alpine',
      args: ['{{args.none}}'],
      env: [
        { name: 'NODE', valueFrom: field('spec.nodeName') },
        { name: 'NAMESPACE', valueFrom: field('metadata.namespace') },
      ],
      volumeMounts: [{ name: 'data', mountPath: '/data' }],
    };
    const pod = {
      containers: [container],
      volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
      hostNetwork: true,
    };
    const provider = { job: { spec: { template: { spec: pod } } } };
    const { tasks, untranslated, configuration } = importMetrics([
      { name: 'tests', count: 500, provider },
    ]);

    expect(tasks).toMatchObject([{ uses: 'fail' }]);
    expect(untranslated).toEqual([
      'count: 500',
      '- "{{args.none}}"',
      'valueFrom:',
      '- name: data',
      'hostNetwork: true',
    ]);
    expect(configuration).not.toContain('clusters');
  });

  it("report a request that becomes a limit, and keep Prometheus' timeout", () => {
    const resources = { requests: { memory: '64Mi' } };
    const pod = { containers: [{ image: 'alpine', resources }] };
    const { tasks, changed } = importMetrics([
      {
        name: 'tests',
        provider: { job: { spec: { template: { spec: pod } } } },
      },
      { name: 'errors', provider: { prometheus } },
    ]);

    expect(changed).toEqual(expect.arrayContaining(['job:', 'resources:']));
    expect(tasks[1].with.timeout).toBe('30s');
  });

  it('block verification if a template is missing', () => {
    const { tasks, untranslated } = importMetrics([], {
      template: {
        templates: [{ templateName: 'checks' }, { templateName: 'other' }],
      },
    });
    expect(tasks).toMatchObject([{ id: 'other', uses: 'fail' }]);
    expect(untranslated).toEqual(['- templateName: other']);
  });

  it('report differences, and do not block on a dry run', () => {
    const { tasks, failFast, changed } = importMetrics(
      [
        { name: 'endless', interval: '1m', provider: { prometheus } },
        { name: 'lenient', failureLimit: 3, provider: { prometheus } },
      ],
      { template: { dryRun: [{ metricName: 'len.*' }] } },
    );
    expect(failFast).toBe(true);
    expect(tasks[0].blocking).toBeUndefined();
    expect(tasks[1].blocking).toBe(false);
    expect(changed).toEqual(
      expect.arrayContaining(['interval: 1m', 'failureLimit: 3']),
    );
  });
});
