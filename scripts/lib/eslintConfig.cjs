const { basename } = require('node:path');
const backstageConfig = require('@backstage/cli/config/eslint-factory');
const { servingOverrides } = require('./servingRule.cjs');

const LITERAL_SPREAD = {
  selector: [
    'ObjectExpression > SpreadElement > ObjectExpression',
    'JSXSpreadAttribute > ObjectExpression',
    'SpreadElement > ArrayExpression',
    'SpreadElement > TSAsExpression > ArrayExpression',
  ].join(', '),
  message: 'Do not spread a literal. List its members directly.',
};

const UNAWAITED_ASSERT = {
  selector:
    'ExpressionStatement > CallExpression[callee.object.name="fc"][callee.property.name="assert"]',
  message:
    'Await `fc.assert`, or the test passes before the property is checked.',
};

const MESSAGE =
  ':matches(Identifier[name=/^(message|summary)$/], MemberExpression[property.name=/^(message|summary)$/])';
const SEARCH =
  'CallExpression[callee.property.name=/^(includes|startsWith|endsWith)$/]';

/** Our messages are reworded and translated, so code must not depend on their words. */
const READS_MESSAGE = {
  selector: [
    `${SEARCH} > MemberExpression.callee > ${MESSAGE}.object`,
    `${SEARCH} > ${MESSAGE}.arguments`,
    'BinaryExpression[operator=/^[!=]==$/][left.property.name="message"]:matches([right.name=/^[A-Z_]+$/], [right.type="Literal"][right.value=/./])',
  ].join(', '),
  message:
    'Do not branch on the text of a message. Store the fact in a field beside it.',
};

/** The modules are exempt, because some systems report an error only as text. */
const WITH_OWN_MESSAGES = [
  'promotions',
  'promotions-backend',
  'promotions-common',
  'cli',
];

/**
 * The code that discovers a version, promotes it, waits for the controller and
 * shows the result. Most changes of behavior pass through it, so it must stay
 * easy to read.
 */
const MAIN_PATH = {
  files: [
    'src/promotion/PromoteDialog/*',
    'src/release/*',
    'src/engine/commands/promotions/*',
    'src/versions/classifyPromotion.ts',
    'src/argocd/operation.ts',
    'src/flux/awaitObject.ts',
    'src/init/{chooseArtifact,placeNames}.ts',
    'src/sources/{discover,explainSelection}.ts',
    'src/execution/desiredState/otherVersions.ts',
    'src/execution/lifecycle/targetReports.ts',
    'src/planner/findings/{incidents,incidentKeys,notificationRules}.ts',
    'src/pipeline/PromotionsTab/{PipelineView.tsx,use*.ts}',
    'src/pipeline/StageGraph/PromotionStatus.tsx',
    'src/fleet/MatrixPage/StageTile.tsx',
  ],
  excludedFiles: ['*.test.*'],
  rules: { complexity: ['error', 15] },
};

/** Tests are not published, so they may use the testkit and the backend's planner in any package. */
const TESTS = {
  files: ['*.test.*', '**/__testUtils__/**'],
  rules: { '@backstage/no-mixed-plugin-imports': 'off' },
};

/**
 * Adds the project's restricted syntax to each of Backstage's lists. The
 * factory's `restrictedSyntax` option would not do: frontend roles ignore it.
 */
function withProjectRules(config) {
  const restricted = config.rules?.['no-restricted-syntax'];
  return {
    ...config,
    ...(restricted && {
      rules: {
        ...config.rules,
        'no-restricted-syntax': [
          ...restricted,
          LITERAL_SPREAD,
          UNAWAITED_ASSERT,
        ],
      },
    }),
    ...(config.overrides && {
      overrides: config.overrides.map(withProjectRules),
    }),
  };
}

/** Returns Backstage's ESLint configuration for a package, plus our rules. */
function packageConfig(packageDir, extraConfig) {
  const config = withProjectRules(backstageConfig(packageDir, extraConfig));
  if (WITH_OWN_MESSAGES.includes(basename(packageDir))) {
    config.rules['no-restricted-syntax'].push(READS_MESSAGE);
  }
  const serving = servingOverrides(
    packageDir,
    config.rules['no-restricted-syntax'],
  );
  return {
    ...config,
    overrides: [...config.overrides, MAIN_PATH, TESTS, ...serving],
  };
}

module.exports = { packageConfig, withProjectRules };
