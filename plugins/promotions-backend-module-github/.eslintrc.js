const { packageConfig } = require('../../scripts/lib/eslintConfig.cjs');

module.exports = packageConfig(__dirname);
