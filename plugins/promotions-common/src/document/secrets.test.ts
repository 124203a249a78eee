import { document, stages, errorsOf } from '@promotions/testkit/snapshots';

const reach = {
  repository: () => undefined,
  url: () => undefined,
  secret: (name: string) =>
    name === 'granted' ? undefined : `No grant for ${name}.`,
};

const FORWARD_ONLY =
  'Secrets cannot be inspected or transformed. Use `secrets.<name>` on its own, joined to text with `+`, or selected with `? :`.';

/** Builds a stage with one step on line 9. */
const step = (url: string, uses = 'http') =>
  stages(`
    - name: dev
      promotion:
        steps:
          - { uses: ${uses}, with: { url: '${url}' } }
  `);

describe('secrets in a document', () => {
  it('are available to steps if granted', () => {
    expect(
      errorsOf(step('https://h/${{ secrets.granted }}'), { reach }),
    ).toEqual([]);
    // Grants are not always known.
    expect(errorsOf(step('https://h/${{ secrets.other }}'))).toEqual([]);
  });

  it.each([
    ['https://h/${{ secrets.other }}', 'No grant for other.'],
    ['https://h/${{ secrets.granted + secrets.other }}', 'No grant for other.'],
    ['https://h/${{ secrets[vars.name] }}', FORWARD_ONLY],
    ['https://h/${{ secrets }}', FORWARD_ONLY],
    ['https://h/${{ size(secrets) }}', FORWARD_ONLY],
    ['https://h/${{ secrets.granted.substring(1) }}', FORWARD_ONLY],
  ])('are rejected in %s', (url, message) => {
    expect(errorsOf(step(url), { reach })).toEqual([
      `spec.stages[0].promotion.steps[0].with.url 9:40 ${message}`,
    ]);
  });

  it('are also checked in steps of an unknown kind', () => {
    expect(
      errorsOf(step('${{ secrets.other }}', 'htp'), { reach }).join(),
    ).toMatch(/with\.url 9:\d+ No grant for other\./);
  });

  it.each([
    ['vars', "promotion: { vars: { a: '${{ secrets.granted }}' } }"],
    [
      'the condition of a step',
      'promotion: { steps: [{ uses: git-push, if: \'secrets.granted == ""\' }] }',
    ],
    ['a gate', 'gates: [{ name: a, expression: \'secrets.granted == ""\' }]'],
  ])('are not available in %s', (_where, line) => {
    const errors = errorsOf(stages(`- name: dev\n  ${line}`), { reach });
    expect(errors).toHaveLength(1);
    expect(errors[0]).toMatch(/^\S+ 7:\d+ .*Unknown variable 'secrets'/);
  });

  it('are available to a check gate, if granted', () => {
    const gate = (name: string) =>
      stages(
        `- { name: dev, gates: [{ check: { uses: http, with: { url: '\${{ secrets.${name} }}' } } }] }`,
      );
    expect(errorsOf(gate('granted'), { reach })).toEqual([]);
    expect(errorsOf(gate('other'), { reach }).join()).toMatch(
      /check\.with\.url 6:\d+ No grant for other\./,
    );
  });

  it('are rejected in a subscription', () => {
    const text = document(`
      origins: [{ name: app, subscriptions: [{ git: { url: '\${{ secrets.granted }}' } }] }]
      stages: [{ name: dev }]
    `);
    expect(errorsOf(text, { reach }).join()).toContain(
      'Subscriptions do not support `${{ }}`.',
    );
  });
});
