import * as fc from 'fast-check';

// Each property test gets its own fixed seed, so every run checks the same
// cases. Set PROMOTIONS_TEST_SEED to any text to check other cases.
beforeEach(() => {
  const name = expect.getState().currentTestName;
  const text = `${process.env.PROMOTIONS_TEST_SEED ?? ''}${name}`;
  fc.configureGlobal({ seed: fc.hash(text) });
});

afterAll(() => fc.resetConfigureGlobal());
