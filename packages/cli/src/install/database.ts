import { App, UnsupportedAppError } from './App';
import { readDeployedConfigs } from './configuration';

/**
 * Lists what the database needs before the first start. A plugin that cannot
 * use its database stops the whole backend.
 *
 * @throws UnsupportedAppError if the database is MySQL
 */
export function checkDatabase(app: App): void {
  for (const { file, config } of readDeployedConfigs(app)) {
    const shared = config.backend?.database;
    const database = { ...shared, ...shared?.plugin?.promotions };
    if (/^mysql/.test(String(database.client))) {
      throw new UnsupportedAppError(
        `Promotions needs PostgreSQL or SQLite, and ${file} has MySQL. First give it a database of its own, under backend.database.plugin.promotions.`,
      );
    }
    if (database.ensureExists === false) {
      const needed =
        database.pluginDivisionMode === 'schema'
          ? 'the schemas promotions and promotions_queue'
          : 'the database of the plugin `promotions`, by default backstage_plugin_promotions';
      app.manualSteps.push(
        `Before you deploy, create ${needed}, with the backend's database user as the owner. ${file} has \`ensureExists: false\`, so the backend does not start otherwise.`,
      );
    }
    if (database.skipMigrations === true) {
      app.manualSteps.push(
        `Before you deploy, set backend.database.plugin.promotions.skipMigrations to false in ${file}. The backend does not start without the tables of Promotions.`,
      );
    }
  }
}
