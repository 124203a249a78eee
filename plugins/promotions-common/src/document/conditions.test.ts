import { someFreight, stages, errorsOf } from '@promotions/testkit/snapshots';
import { freightContext } from '../expression';
import { FREIGHT_FIELDS } from '../expression/sourceVariables';

const reach = {
  repository: () => undefined,
  url: (url: string) =>
    url.startsWith('https://eu.dev/') ? undefined : `No grant for ${url}.`,
  secret: (name: string) =>
    name === 'granted' ? undefined : `No grant for ${name}.`,
};

const errorsIn = (config: string, target = 'target: eu') =>
  errorsOf(
    stages(`
      - name: dev
        targets: [{ name: eu }, { name: us }]
        conditions:
          - type: Healthy
            uses: http
            with: { ${config} }
            ${target}
    `),
    { reach },
  );

describe('expressions in the configuration of a condition', () => {
  it.each([
    '${{ freight.version }}/${{ freight.origins.app.alias }}',
    '${{ pipeline.name }}/${{ entity.metadata.name }}',
    '${{ stage.name }}/${{ target.name }}',
    '${{ secrets.granted }}',
  ])('accepts %s', path => {
    expect(errorsIn(`url: 'https://eu.dev/${path}'`)).toEqual([]);
  });

  it.each([
    ["url: '${{ freight.alais }}'", 'url', "Unknown field 'freight.alais'."],
    ["url: '${{ vars.host }}'", 'url', "Unknown variable 'vars'."],
    ["url: '${{ secrets.other }}'", 'url', 'No grant for other.'],
    [
      "url: '${{ size(secrets.granted) }}'",
      'url',
      'Secrets cannot be inspected or transformed',
    ],
    [
      "url: 'https://${{ stage.name }}.${{ target.name }}/'",
      'url',
      'No grant for https://dev.eu/.',
    ],
    ["url: '${{ freight.version }}', expct: 1", 'expct', 'Unknown key `expct`'],
  ])('rejects { %s } with path and line', (config, key, message) => {
    const errors = errorsIn(config);
    expect(errors).toEqual([expect.stringContaining(message)]);
    expect(errors[0]).toContain(`spec.stages[0].conditions[0].with.${key} 11:`);
  });

  it('rejects `target` in a stage-level condition', () => {
    expect(errorsIn("url: '${{ target.name }}'", '')).toEqual([
      expect.stringContaining("Unknown variable 'target'."),
    ]);
  });

  it('lists every field of `freight`', () => {
    expect(FREIGHT_FIELDS).toEqual([
      ...Object.keys(freightContext([someFreight('f1')])),
      'origins',
    ]);
  });
});
