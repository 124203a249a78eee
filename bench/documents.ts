/*
 * How long expensive pipeline documents block the event loop while they are
 * checked. All times are CPU time, so other processes do not inflate them.
 *
 *   yarn bench documents
 */
import { DocumentRegistry } from '@promotions/backstage-plugin-promotions-common';
import { parsePipelineDocumentInSlices } from '@promotions/backstage-plugin-promotions-common/internal';
import { z } from 'zod';
import { line, ms, threadCpuMs } from './lib/measure';

const LIMIT_MS = 100;

/** The backend runs slices for this long before it releases the event loop. */
const SLICE_MS = 10;

const registry: DocumentRegistry = {
  steps: new Map([
    ['http', { schema: { config: z.strictObject({ url: z.string() }) } }],
  ]),
  conditionSources: new Map(),
  freightSources: new Map(),
};

function list(length: number, item: (index: number) => string): string {
  return `[${Array.from({ length }, (_, index) => item(index)).join(', ')}]`;
}

function pipeline(spec: string, name = 'bench'): string {
  return `apiVersion: promotions/v1alpha1\nkind: Pipeline\nmetadata: { name: ${name} }\nspec: { ${spec} }\n`;
}

/** Stages of 50 gates each. */
function gates(count: number, gate: (index: number) => string): string {
  const stage = (s: number) =>
    `{ name: s${s}, gates: ${list(50, g => gate(s * 50 + g))} }`;
  return pipeline(`stages: ${list(count / 50, stage)}`);
}

function windowGate(index: number): string {
  const window = (seconds: number) =>
    `[{ schedule: '*/2 * * * *', duration: ${seconds}s }]`;
  return `{ window: { allow: ${window(index + 1)}, deny: ${window(60)} } }`;
}

function patternGate(index: number): string {
  const pattern = `${index}${'[a-z]{1000}'.repeat(20)}`;
  return `{ condition: { stage: s0, type: Healthy, matches: '${pattern}' } }`;
}

function expandedSteps(index: number): string {
  const step = "{ uses: http, with: { url: 'https://${{ stage.name }}' } }";
  const uses = list(10, () => "{ uses: 'task:a' }");
  const stage = (s: number) => `{ name: s${s}, promotion: { steps: ${uses} } }`;
  const tasks = `{ a: { steps: ${list(100, () => step)} } }`;
  return pipeline(`tasks: ${tasks}, stages: ${list(10, stage)}`, `p${index}`);
}

const FILES: Record<string, string> = {
  '50 window gates': gates(50, windowGate),
  '1,000 patterns': gates(1000, patternGate),
  '50 pipelines of 10,000 steps': Array.from({ length: 50 }, (_, index) =>
    expandedSteps(index),
  ).join('---\n'),
  '1 pipeline of 10,000 steps': expandedSteps(0),
  '10,000 gates': gates(10_000, () => '{ approval: {} }'),
};

function measureFile(text: string) {
  const slices = parsePipelineDocumentInSlices(text, registry);
  const start = threadCpuMs();
  let longest = 0;
  for (let before = start; ;) {
    const { done, value } = slices.next();
    const after = threadCpuMs();
    longest = Math.max(longest, after - before);
    before = after;
    if (done) {
      return { ...value, total: after - start, stall: longest + SLICE_MS };
    }
  }
}

line('file', 'result', 'total', 'longest stall', `/ ${LIMIT_MS} ms`);
for (const [name, text] of Object.entries(FILES)) {
  const { errors, total, stall } = measureFile(text);
  const ratio = (stall / LIMIT_MS).toFixed(2);
  line(name, errors ? 'refused' : 'accepted', ms(total), ms(stall), ratio);
}
