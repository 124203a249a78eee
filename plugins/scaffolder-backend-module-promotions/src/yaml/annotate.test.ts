import { Entity } from '@backstage/catalog-model';
import { annotate } from './annotate';

const entity = (name: string, namespace = 'default'): Entity => ({
  apiVersion: 'backstage.io/v1alpha1',
  kind: 'Component',
  metadata: { name, namespace },
});
const annotation = { name: 'promotions/pipeline-ref', value: 'dir:.' };

describe('annotate adds the annotation', () => {
  it.each<[string, string, string]>([
    [
      'after the last annotation, preserving comments, quotes and layout',
      `# Shop
kind:   Component
metadata:
    name: shop   # the name
    annotations:
        # How to build it
        example.com/build: "yes"
        example.com/text: |
            several
            lines

    tags: [a,   b]
`,
      `# Shop
kind:   Component
metadata:
    name: shop   # the name
    annotations:
        # How to build it
        example.com/build: "yes"
        example.com/text: |
            several
            lines
        promotions/pipeline-ref: dir:.

    tags: [a,   b]
`,
    ],
    [
      'after the name if there are no annotations',
      `kind: Component
metadata:
  name: shop # the name
  # Its tags
  tags: [a]`,
      `kind: Component
metadata:
  name: shop # the name
  annotations:
    promotions/pipeline-ref: dir:.
  # Its tags
  tags: [a]`,
    ],
    [
      'to a file without a trailing newline',
      'kind: Component\nmetadata:\n  name: shop',
      'kind: Component\nmetadata:\n  name: shop\n  annotations:\n    promotions/pipeline-ref: dir:.\n',
    ],
    [
      'below a key without a value',
      'kind: Component\nmetadata:\n  annotations: # none yet\n  name: shop\n',
      'kind: Component\nmetadata:\n  annotations: # none yet\n    promotions/pipeline-ref: dir:.\n  name: shop\n',
    ],
    [
      'to a flow map',
      'kind: Component\nmetadata: { name: shop, annotations: { a: b } }\n',
      'kind: Component\nmetadata: { name: shop, annotations: {"promotions/pipeline-ref":"dir:.",  a: b } }\n',
    ],
    [
      'in JSON',
      '{"kind":"Component","metadata":{"name":"shop"}}',
      '{"kind":"Component","metadata":{"annotations":{"promotions/pipeline-ref":"dir:."}, "name":"shop"}}',
    ],
    [
      "with the file's line endings",
      'kind: Component\r\nmetadata:\r\n  name: shop\r\n',
      'kind: Component\r\nmetadata:\r\n  name: shop\r\n  annotations:\r\n    promotions/pipeline-ref: dir:.\r\n',
    ],
    [
      'to the matching entity among several',
      `kind: API
metadata: { name: shop }
---
kind: Component
metadata:
  name: shop
  namespace: other
---
# This one
kind: Component
metadata:
  name: Shop
`,
      `kind: API
metadata: { name: shop }
---
kind: Component
metadata:
  name: shop
  namespace: other
---
# This one
kind: Component
metadata:
  name: Shop
  annotations:
    promotions/pipeline-ref: dir:.
`,
    ],
  ])('%s', (_, text, expected) => {
    expect(annotate(text, entity('shop'), annotation)).toBe(expected);
  });

  it.each<[string, string, string]>([
    [
      'that already has it',
      'kind: Component\nmetadata: { name: shop, annotations: { promotions/pipeline-ref: x } }',
      'component:default/shop already has the annotation promotions/pipeline-ref: x',
    ],
    [
      'that is missing',
      'kind: Component\nmetadata: { name: other }',
      'The file does not declare component:default/shop.',
    ],
    ['in invalid YAML', 'kind: [', 'The file is not valid YAML'],
    [
      'whose annotations are a YAML alias',
      'kind: Component\nx: &x { a: b }\nmetadata:\n  name: shop\n  annotations: *x\n',
      'Add the annotation to component:default/shop manually: promotions/pipeline-ref: dir:.',
    ],
  ])('but not to an entity %s', (_, text, message) => {
    expect(() => annotate(text, entity('shop'), annotation)).toThrow(message);
  });
});
