import { parse } from 'yaml';
import { document, registry, stages } from '@promotions/testkit/snapshots';
import { PipelineTemplate } from './templates';
import { Budget, MAX_WORK, runToEnd } from '../lib/budget';
import { parsePipelineDocument, readFile } from './parse';
import { readYaml } from './yaml/read';

function times(length: number, item: (index: number) => string): string[] {
  return Array.from({ length }, (_, index) => item(index));
}

/** Builds stages with up to 50 gates each. */
function gates(count: number, gate: (index: number) => string): string {
  return stages(
    times(
      Math.ceil(count / 50),
      s =>
        `- { name: s${s}, gates: [${times(Math.min(count, 50), g =>
          gate(s * 50 + g),
        )}] }`,
    ).join('\n'),
  );
}

function patternGate(pattern: string): string {
  return `{ condition: { stage: s0, type: Healthy, matches: '${pattern}' } }`;
}

function expandedSteps(name: string): string {
  const step = "{ uses: http, with: { url: 'https://${{ stage.name }}' } }";
  const uses = times(10, () => "{ uses: 'task:a' }");
  return document(
    `
    tasks: { a: { steps: [${times(100, () => step)}] } }
    stages: [${times(
      10,
      s => `{ name: s${s}, promotion: { steps: [${uses}] } }`,
    )}]`,
    `{ name: ${name} }`,
  );
}

function realisticStage(index: number): string {
  const step = (n: number) => `
      - uses: http
        with:
          url: https://example.com/\${{ stage.name }}/${n}/\${{ freight.version }}`;
  return `- name: s${index}
  targets: # one per region
${times(5, t => `    - name: t${t}\n      labels:\n        region: r${t}`).join(
  '\n',
)}
  gates:
    - approval: {}
    - expression: freight.version != '1.${index}.0'
    - ${patternGate(`v${index}(\\.\\d{1,3}){2}-[0-9a-f]{8}-[0-9a-f]{12}`)}
    - window:
        timeZone: Europe/Berlin
        allow: [{ schedule: '${index % 60} 9 * * 1-5', duration: 8h }]
        deny:
          - { schedule: '0 0 24 12 *', duration: 3d }
          - { from: 2027-01-01, to: 2027-01-04 }
  promotion:
    steps:${times(10, step).join('')}`;
}

function realistic(count: number): string {
  return stages(times(count, realisticStage).join('\n'));
}

function workOf(text: string): number {
  const budget = new Budget();
  const { errors } = runToEnd(
    budget.run(readFile(text, registry), overrun => {
      throw new Error(JSON.stringify(overrun));
    }),
  );
  expect(errors).toBeUndefined();
  return budget.used;
}

describe('the work budget', () => {
  it('counts the same work with cold and warm caches', () => {
    expect(workOf(realistic(3))).toBe(workOf(realistic(3)));
  });

  it('leaves ample room for a pipeline of 50 stages', () => {
    expect(workOf(realistic(50))).toBeLessThan(MAX_WORK / 8);
  });

  it('allows the maximum number of stages and steps', () => {
    expect(workOf(realistic(250))).toBeLessThan(MAX_WORK / 2);
    expect(workOf(expandedSteps('a'))).toBeLessThan(MAX_WORK / 5);
  });

  it.each<[string, string, RegExp, RegExp]>([
    [
      'window gates that start every two minutes',
      gates(50, index => {
        const every = (seconds: number) =>
          `[{ schedule: '*/2 * * * *', duration: ${seconds}s }]`;
        return `{ window: { allow: ${every(61 + index)}, deny: ${every(
          60,
        )} } }`;
      }),
      /^spec\.stages\[0\]\.gates\[\d+\]$/,
      /^The file .* time windows\. Use fewer/,
    ],
    [
      'many large patterns',
      gates(1000, index => patternGate(index + '[a-z]{1000}'.repeat(20))),
      /^spec\.stages\[\d+\]\.gates\[\d+\]\.condition\.matches$/,
      /^The file .* regular expressions\. Use fewer/,
    ],
    [
      'one huge pattern',
      gates(1, () => patternGate(`(${'ab?'.repeat(80)}){1000}`)),
      /^spec\.stages\[0\]\.gates\[0\]\.condition\.matches$/,
      /^This part of the file .* regular expressions/,
    ],
    [
      'pipelines that are only too large together',
      times(50, index => expandedSteps(`p${index}`)).join('---\n'),
      /^spec\./,
      /^The file .* steps, with bundles expanded\. Use fewer/,
    ],
    [
      'many long expressions',
      gates(
        200,
        index => `{ expression: "'${'x'.repeat(4000)}' == '${index}'" }`,
      ),
      /\.expression$/,
      /^The file .* of expressions\. Use fewer/,
    ],
    [
      'a huge flat list',
      `[${times(70_000, () => 'a')}]`,
      /^$/,
      /^This part of the file .* its size/,
    ],
  ])('rejects %s', (_, text, path, message) => {
    expect(parsePipelineDocument(text, registry).errors).toEqual([
      expect.objectContaining({
        path: expect.stringMatching(path),
        message: expect.stringMatching(message),
      }),
    ]);
  });

  it('reports a recursive bundle before running out', () => {
    const uses = times(100, () => "{ uses: 'task:a' }");
    const text = document(`
      tasks: { a: { steps: [${uses}] } }
      stages: [{ name: dev, promotion: { steps: [{ uses: 'task:a' }] } }]`);
    expect(parsePipelineDocument(text, registry).errors).toMatchObject([
      { message: expect.stringMatching(/uses itself/) },
    ]);
  });

  it('also limits template rendering', () => {
    const pattern = (index: number) =>
      patternGate(`\${{ entity.metadata.name }}${index}`);
    const text = gates(200, pattern)
      .replace('kind: Pipeline', 'kind: PipelineTemplate')
      .replace('name: podinfo', 'name: service, version: 1');
    const template = runToEnd(PipelineTemplate.read(text)) as PipelineTemplate;
    const metadata = { name: '[a-z]{1000}'.repeat(20) };
    const { errors } = runToEnd(
      template.fillIn({ kind: 'Component', metadata }, registry),
    );
    expect(errors).toMatchObject([
      { message: expect.stringMatching(/regular expressions.*`service@1`/) },
    ]);
  });
});

describe('composing a large file in pieces', () => {
  const read = (text: string) => runToEnd(readYaml(text, Infinity));

  it('gives the same value as composing it at once', () => {
    const list = times(2000, index => `  - k${index}: [a, b]`).join('\n');
    const flow = times(2000, index => `k${index}: { a: ${index} }`).join(', ');
    const text = `a: &a\n${list}\n# end\nb: { ${flow} }\nc: *a\n`.replace(
      'c: *a',
      `c: &c\n${times(300, n => `  k${n}: v`).join('\n')}\nd: *c`,
    );
    const { documents, errors } = read(`${text}---\n${realistic(30)}`);
    expect(errors).toEqual([]);
    expect(documents.map(({ value }) => value)).toEqual([
      parse(text),
      parse(realistic(30)),
    ]);
  });

  it('reports errors at the right positions', () => {
    const text = realistic(30);
    const line = text.split('\n').indexOf('    - name: s20') + 1;
    const errorsWith = (name: string) =>
      parsePipelineDocument(text.replace('name: s20', name), registry).errors;
    expect(errorsWith('name: S20')).toMatchObject([{ line, column: 13 }]);
    expect(errorsWith('name: "\\q"')).toMatchObject([
      { line, message: expect.stringMatching(/Invalid YAML/) },
    ]);
  });
});
