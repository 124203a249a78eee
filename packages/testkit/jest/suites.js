// @ts-check

const SUITES = ['unit', 'integration'];

/** The suite that `PROMOTIONS_TEST_SUITE` selects. Defaults to `unit`. */
function selectedSuite() {
  const suite = process.env.PROMOTIONS_TEST_SUITE ?? 'unit';
  if (!SUITES.includes(suite)) {
    throw new Error(
      `Unknown PROMOTIONS_TEST_SUITE "${suite}". Use ${SUITES.join(' or ')}.`,
    );
  }
  return suite;
}

/** @param {string} file */
const isIntegrationFile = file => file.includes('.integration.test.');

/**
 * Whether `PROMOTIONS_OMITTED_TESTS`, a comma-separated list, names the file or
 * one of its folders.
 *
 * @param {string} file
 */
const isOmitted = file =>
  (process.env.PROMOTIONS_OMITTED_TESTS?.split(',') ?? []).some(
    name => name && file.includes(name),
  );

/** @param {string} title - of a `describe` block */
const isIntegrationBlock = title => title.endsWith('(PostgreSQL)');

/**
 * Removes the tests that belong to the other suite, so that each test runs in
 * exactly one suite and none is reported as skipped.
 *
 * @param {import('@jest/types').Circus.DescribeBlock} block
 * @param {string} suite
 * @param {boolean} integration - whether the block is part of an integration test
 * @returns {boolean} whether any test is left
 */
function keepTestsOf(block, suite, integration) {
  block.children = block.children.filter(child =>
    child.type === 'test'
      ? integration === (suite === 'integration')
      : keepTestsOf(
          child,
          suite,
          integration || isIntegrationBlock(child.name),
        ),
  );
  return block.children.length > 0;
}

module.exports = { isIntegrationFile, isOmitted, keepTestsOf, selectedSuite };
