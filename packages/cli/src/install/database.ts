import { App, UnsupportedAppError } from './App';
import { DatabaseConfig, readDeployedConfigs } from './configuration';

/**
 * Lists what the database needs before the first start. A plugin that cannot
 * use its database stops the whole backend.
 *
 * @throws UnsupportedAppError if a first installation would use MySQL
 */
export function checkDatabase(app: App, isUpgrade: boolean): void {
  const all = readDeployedConfigs(app).map(it => it.config.backend?.database);
  const database: DatabaseConfig = Object.assign(
    {},
    ...all,
    ...all.map(it => it?.plugin?.promotions),
  );
  if (!isUpgrade && /^mysql/.test(String(database.client))) {
    throw new UnsupportedAppError(
      'Promotions needs PostgreSQL or SQLite, and the backend uses MySQL. First give it a database of its own, under backend.database.plugin.promotions.',
    );
  }
  if (database.ensureExists === false) {
    const needed =
      database.pluginDivisionMode === 'schema'
        ? 'the schemas promotions and promotions_queue'
        : 'the database of the plugin `promotions`, by default backstage_plugin_promotions';
    app.manualSteps.push(
      `Before the first deployment, create ${needed}, with the backend's database user as the owner. The app has \`ensureExists: false\`, so the backend does not start otherwise.`,
    );
  }
  if (database.skipMigrations === true) {
    app.manualSteps.push(
      'Before you deploy, set backend.database.plugin.promotions.skipMigrations to false. The backend does not start without the tables of Promotions.',
    );
  }
}
