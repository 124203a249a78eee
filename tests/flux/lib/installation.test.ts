import { readInstallation } from './installation';

it('names the variable if it is not set', () => {
  expect(() => readInstallation(undefined)).toThrow('Set PROMOTIONS_FLUX_DIR');
});

it('lists what the folder lacks', () => {
  expect(() => readInstallation(__dirname)).toThrow(
    /lacks source-controller, .*the CRDs of helm.toolkit.fluxcd.io/,
  );
});
