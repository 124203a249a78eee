const { basename } = require('node:path');

/** By package folder, the code that shows a stage's version or decides on it. */
const READERS = {
  'promotions-common': ['src/{views,findings,rules}/**'],
  'promotions-backend': [
    'src/{fleet,engine/queries,service/actions}/**',
    'src/integrations/notifications/**',
    'src/planner/{delivery,findings,pass/rollback}/**',
  ],
  promotions: ['src/**'],
  'search-backend-module-promotions': ['src/**'],
  cli: ['src/commands/**'],
};

/** These pass the released fields on to a client, or show a report as such. */
const EDGES = [
  'src/views/status/{boardFindings,namedFacts}.ts',
  'src/engine/queries/namedFreight.ts',
  'src/fleet/MatrixPage/pages.ts',
  'src/pipeline/StagePanel/TargetList.tsx',
];

const member = (object, property) =>
  `MemberExpression[property.name=/^(${property})$/]:matches([object.name=/^(${object})$/], [object.property.name=/^(${object})$/])`;

const RAW_REPORTS = {
  selector: [
    'ImportSpecifier[imported.name=/^(allReports|reportAbout|findOriginReport|findApplied|hasApplied)$/]',
    member('state|report', 'reports|imageMatch'),
    member('report|facts', 'running'),
    member('condition', 'workloads'),
    member('diagnosis', 'canaries|lastApplied|leftovers|unexpectedImages'),
  ].join(', '),
  message:
    "A target's report is not what serves. Read the stage's `serving`, or `readServing` in a rule.",
};

/**
 * Returns the overrides that keep raw target reports out of a package's readers.
 *
 * @param restricted - the package's other `no-restricted-syntax` entries, which an override replaces
 */
function servingOverrides(packageDir, restricted) {
  const files = READERS[basename(packageDir)];
  return files
    ? [
        {
          files,
          excludedFiles: ['*.test.*', '**/__testUtils__/**', ...EDGES],
          rules: { 'no-restricted-syntax': [...restricted, RAW_REPORTS] },
        },
      ]
    : [];
}

module.exports = { servingOverrides };
