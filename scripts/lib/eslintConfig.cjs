const backstageConfig = require('@backstage/cli/config/eslint-factory');

const LITERAL_SPREAD = {
  selector: [
    'ObjectExpression > SpreadElement > ObjectExpression',
    'JSXSpreadAttribute > ObjectExpression',
    'SpreadElement > ArrayExpression',
    'SpreadElement > TSAsExpression > ArrayExpression',
  ].join(', '),
  message: 'Do not spread a literal. List its members directly.',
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
        'no-restricted-syntax': [...restricted, LITERAL_SPREAD],
      },
    }),
    ...(config.overrides && {
      overrides: config.overrides.map(withProjectRules),
    }),
  };
}

/** Returns Backstage's ESLint configuration for a package, plus our rules. */
function packageConfig(packageDir, extraConfig) {
  return withProjectRules(backstageConfig(packageDir, extraConfig));
}

module.exports = { packageConfig, withProjectRules };
