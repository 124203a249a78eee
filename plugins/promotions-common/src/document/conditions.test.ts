import { freightContext } from '../expression';
import { FREIGHT_FIELDS } from '../expression/sourceVariables';
import { someFreight } from '../__testUtils__/builders';
import { stages } from './__testUtils__/documents';
import { errorsOf } from './__testUtils__/errorsOf';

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
  ])('can be %s', path => {
    expect(errorsIn(`url: 'https://eu.dev/${path}'`)).toEqual([]);
  });

  it.each([
    ["url: '${{ freight.alais }}'", 'url', "There is no 'freight.alais' here."],
    ["url: '${{ vars.host }}'", 'url', "There is no variable 'vars' here."],
    ["url: '${{ secrets.other }}'", 'url', 'No grant for other.'],
    [
      "url: '${{ size(secrets.granted) }}'",
      'url',
      'Secrets are only handed on',
    ],
    [
      "url: 'https://${{ stage.name }}.${{ target.name }}/'",
      'url',
      'No grant for https://dev.eu/.',
    ],
    [
      "url: '${{ freight.version }}', expct: 1",
      'expct',
      'There is no key `expct`',
    ],
  ])('are refused in { %s }, with path and line', (config, key, message) => {
    const errors = errorsIn(config);
    expect(errors).toEqual([expect.stringContaining(message)]);
    expect(errors[0]).toContain(`spec.stages[0].conditions[0].with.${key} 11:`);
  });

  it('have no `target` in a condition of the whole stage', () => {
    expect(errorsIn("url: '${{ target.name }}'", '')).toEqual([
      expect.stringContaining("There is no variable 'target' here."),
    ]);
  });

  it('know every field of `freight`', () => {
    expect(FREIGHT_FIELDS).toEqual([
      ...Object.keys(freightContext([someFreight('f1')])),
      'origins',
    ]);
  });
});
