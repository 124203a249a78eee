import {
  DocumentRegistry,
  parsePipelineDocument,
} from '@promotions/backstage-plugin-promotions-common';
import {
  runToEnd,
  validateDocument,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { registerModules } from '@promotions/testkit/backend';
import { z } from 'zod';
import { documentedRegistry, MODULES } from './lib/registry';

/* Common mistakes in documents, with the real schemas of steps and sources. */

const url = 'https://github.com/acme/gitops.git';
const set = { tag: '${{ freight.version }}' };
const clone = { uses: 'git-clone', with: { url } };
const update = { uses: 'yaml-update', with: { path: 'values.yaml', set } };
const commit = { uses: 'git-commit' };
const push = { uses: 'git-push' };
const custom = { uses: 'acme-sync' };

const documentOf = (stage: object, spec: object = {}) =>
  JSON.stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name: 'orders' },
    spec: { stages: [{ name: 'dev', ...stage }], ...spec },
  });

let registry: DocumentRegistry;
beforeAll(async () => {
  const { steps, conditionSources, freightSources } =
    await documentedRegistry();
  registry = {
    steps: new Map<string, { schema: { config: z.ZodType } }>([
      ...steps,
      [custom.uses, { schema: { config: z.looseObject({}) } }],
    ]),
    conditionSources,
    freightSources,
  };
});

/** Returns the warnings of a document, which must stay valid. */
function warningsOf(stage: object, spec?: object): string[] {
  const { errors, warnings } = runToEnd(
    validateDocument(documentOf(stage, spec), registry),
  );
  expect(errors).toEqual([]);
  return warnings.map(({ path, message }) => `${path} ${message}`);
}

const inSteps = (...steps: object[]) => warningsOf({ promotion: { steps } });
const matching = (...patterns: RegExp[]) =>
  patterns.map(pattern => expect.stringMatching(pattern));

describe('a missing git step', () => {
  it.each([
    [[clone, update, commit], /steps\[2\].uses This commit is never pushed/],
    [[clone, update, push, commit], /steps\[3\].uses This commit is never/],
    [[clone, update, push], /steps\[1\].uses This change is never committed/],
    [[update, commit, push], /steps\[0\].uses No repository is cloned/],
    [[commit, clone, push], /steps\[0\].uses No repository is cloned/],
  ])('is a warning: %#', (steps, warning) => {
    expect(inSteps(...steps)).toEqual(matching(warning));
  });

  it.each([
    [[clone, update, commit, push]],
    [[clone, update, commit, custom]],
    [[custom, update, commit, push]],
  ])('is not reported if another step may do it: %#', steps => {
    expect(inSteps(...steps)).toEqual([]);
  });

  it('is found across bundles, and in tasks', () => {
    const tasks = { edit: { steps: [clone, update, commit] } };
    const edit = { uses: 'task:edit' };
    const promotion = { steps: [edit, push] };
    expect(warningsOf({ promotion }, { tasks })).toEqual([]);
    expect(
      warningsOf({ promotion, promotionTasks: [edit] }, { tasks }),
    ).toEqual(
      matching(/^spec.tasks.edit.steps\[2\].uses This commit is never pushed/),
    );
  });

  it('is not excused by any of our other steps', () => {
    const others = [...registry.steps.keys()].filter(
      uses => ![custom.uses, 'git-push', 'git-tag'].includes(uses),
    );
    for (const uses of others) {
      const text = documentOf({
        promotion: { steps: [clone, commit, { uses }] },
      });
      const { warnings } = runToEnd(validateDocument(text, registry));
      expect([uses, JSON.stringify(warnings)]).toEqual([
        uses,
        expect.stringContaining('never pushed'),
      ]);
    }
  });
});

describe('text in a strategy or step', () => {
  const withUpdate = (change: object, vars?: object) => {
    const config = { ...update.with, ...change };
    const steps = [clone, { ...update, with: config }, commit, push];
    const promotion = {
      strategy: 'commit',
      repository: url,
      update: config,
      vars,
    };
    return [
      ...warningsOf({ promotion: { steps, vars } }),
      ...warningsOf({}, { promotion }),
    ];
  };

  it.each([
    '{{ freight.version }}',
    'v{{.freight.version}}',
    '${freight.version}',
    '$(freight.version)',
  ])('%s is not an expression', tag => {
    expect(withUpdate({ set: { tag } })).toEqual(
      matching(
        /with.set.tag .* not evaluated.* Write `\$\{\{ freight.version \}\}`/,
        /^spec.promotion.update.set.tag .* not evaluated/,
      ),
    );
  });

  it.each(['{{ .Values.tag }}', '${TAG}', '$${{ secrets.token }}', '../a'])(
    '%s is meant for another tool',
    tag => {
      expect(withUpdate({ set: { tag } })).toEqual([]);
    },
  );

  it('warns about an invalid key, and accepts an item by name', () => {
    const keys = { 'a[name=b].c': 1, 'a[name=b.c': 1 };
    expect(withUpdate({ set: keys })).toEqual(
      matching(
        /with.set.* Invalid key 'a\[name=b.c'/,
        /update.set.* Invalid key/,
      ),
    );
  });

  it.each(['../a.yaml', 'a/../b.yaml', '/a.yaml', '${{ vars.up }}/a.yaml'])(
    '%s is a path that the step refuses',
    path => {
      expect(withUpdate({ path }, { up: '..' })).toEqual(
        matching(/with.path The step fails/, /^spec.promotion.update.path The/),
      );
    },
  );
});

it('warns about a shared key that no stage uses', () => {
  const promotion = { strategy: 'notification', reviewers: ['ada'] };
  expect(warningsOf({}, { promotion })).toEqual(
    matching(/^spec.promotion.reviewers No stage uses this key/),
  );
});

it.each([
  ['`commit`', { strategy: 'comit' }, {}],
  ['`strategy`', { stratgy: 'commit' }, {}],
  ['`commit`', { strategy: 'external' }, { promotion: { strategy: 'comit' } }],
])(
  'only suggests %s for a misspelled strategy: %j %j',
  (fix, shared, stage) => {
    const promotion = {
      ...shared,
      repository: url,
      kustomize: { path: 'dev' },
    };
    const { errors, warnings } = runToEnd(
      validateDocument(documentOf(stage, { promotion }), registry),
    );
    expect([...errors, ...warnings].map(it => it.message)).toEqual([
      expect.stringContaining(`Did you mean ${fix}?`),
    ]);
  },
);

describe('a step or source whose module is missing', () => {
  const none: DocumentRegistry = {
    steps: new Map(),
    conditionSources: new Map(),
    freightSources: new Map(),
  };
  const errorsOf = (stage: object, spec?: object) =>
    parsePipelineDocument(documentOf(stage, spec), none).errors?.map(
      ({ message }) => message,
    );

  it.each(['git', 'helm', 'kubernetes', 'oci'] as const)(
    'names the package %s',
    async id => {
      const { steps, conditionSources, freightSources } = await registerModules(
        [MODULES[id]],
      );
      const errors = [
        ...[...steps.keys()].map(uses =>
          errorsOf({ promotion: { steps: [{ uses }] } }),
        ),
        ...[...conditionSources.keys()].map(uses =>
          errorsOf({ conditions: [{ type: 'Up', uses }] }),
        ),
        ...[...freightSources.keys()].map(uses =>
          errorsOf(
            {},
            { origins: [{ name: 'a', subscriptions: [{ [uses]: {} }] }] },
          ),
        ),
      ];
      expect(errors).toEqual(
        errors.map(() => [expect.stringContaining(`backend-module-${id}\``)]),
      );
    },
  );

  it('names the package that a strategy needs', () => {
    const argocd = { cluster: 'main', name: 'orders' };
    const promotion = {
      strategy: 'commit',
      repository: url,
      update: update.with,
      argocd,
    };
    expect(errorsOf({ promotion })).toContainEqual(
      expect.stringMatching(/`argocd-sync`.*backend-module-kubernetes`/),
    );
  });
});
