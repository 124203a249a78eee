// The entry point of the backend bundle. Backstage's loader adds one feature per
// bundle, so this one loads the plugin and its modules. It is CommonJS because the
// loader gives access to the host's packages only through `require`.
const {
  coreServices,
  createBackendFeatureLoader,
} = require('@backstage/backend-plugin-api');

const BACKEND = '@promotions/backstage-plugin-promotions-backend';
const KEY = 'dynamicPlugins.promotions.optionalModules';

/**
 * Modules of other plugins. Each is loaded only on request: the host may lack the
 * plugin's packages, and a second permission policy stops the backend.
 */
const OPTIONAL_MODULES = {
  catalog: () => require(BACKEND).catalogModulePipelineTemplates,
  'permission-policy': () => require(`${BACKEND}/permission-policy`).default,
  scaffolder: () =>
    require('@promotions/backstage-plugin-scaffolder-backend-module-promotions')
      .default,
  search: () =>
    require('@promotions/backstage-plugin-search-backend-module-promotions')
      .default,
};

function loadOptionalModule(name) {
  if (!Object.hasOwn(OPTIONAL_MODULES, name)) {
    const names = Object.keys(OPTIONAL_MODULES).join(', ');
    throw new Error(`Unknown module \`${name}\` in ${KEY}. Modules: ${names}.`);
  }
  return OPTIONAL_MODULES[name]();
}

exports.default = createBackendFeatureLoader({
  deps: { config: coreServices.rootConfig },
  loader({ config }) {
    const { dependencies } = require('./package.json');
    const pluginAndModules = Object.keys(dependencies)
      .filter(name => name.startsWith(BACKEND))
      .map(name => require(name).default);
    const optional = new Set(config.getOptionalStringArray(KEY));
    return [...pluginAndModules, ...[...optional].map(loadOptionalModule)];
  },
});
