import fs from 'node:fs';
import path from 'node:path';
import { NewApp } from '../NewApp';

const BACKEND = 'packages/backend/src/index.ts';
const FRONTEND = 'packages/app/src';

/**
 * Replaces the backend of a new app. `IMAGE_PLUGINS` lists further plugins, so
 * that one build can stand for different images.
 */
const BACKEND_SOURCE = `
import { createBackend } from '@backstage/backend-defaults';
import { dynamicPluginsFeatureLoader } from '@backstage/backend-dynamic-feature-service';

const backend = createBackend();
backend.add(dynamicPluginsFeatureLoader);
backend.add(import('@backstage/plugin-app-backend'));
backend.add(import('@backstage/plugin-auth-backend'));
backend.add(import('@backstage/plugin-auth-backend-module-guest-provider'));
backend.add(import('@backstage/plugin-catalog-backend'));
backend.add(import('@backstage/plugin-notifications-backend'));
backend.add(import('@backstage/plugin-permission-backend'));
backend.add(import('@backstage/plugin-signals-backend'));
backend.add(import('@backstage/plugin-user-settings-backend'));
for (const name of process.env.IMAGE_PLUGINS?.split(' ') ?? []) {
  backend.add(require(name));
}
backend.start();
`;

/**
 * Adds the dynamic plugin loaders to a new app, builds it, and installs it as
 * its Dockerfile does. The result has no package of Promotions.
 *
 * @returns the folder with the image's files, next to the app
 */
export async function buildImage(app: NewApp): Promise<string> {
  app.write(BACKEND, BACKEND_SOURCE);
  app.write(
    `${FRONTEND}/standInLoader.ts`,
    fs.readFileSync(path.join(__dirname, 'standInLoader.ts'), 'utf8'),
  );
  const source = app.read(`${FRONTEND}/App.tsx`);
  app.write(
    `${FRONTEND}/App.tsx`,
    `import { standInLoader } from './standInLoader';
${source.replace('features: [', 'features: [standInLoader, ')}`,
  );
  await app.shell(`
    yarn workspace backend add @backstage/backend-dynamic-feature-service
    yarn workspace app add @backstage/module-federation-common @module-federation/runtime@~2.8.2
    yarn build:backend
    mkdir ../image
    cp -r .yarn .yarnrc.yml backstage.json package.json yarn.lock app-config.yaml examples ../image
    dist=$PWD/packages/backend/dist
    cd ../image
    tar xzf "$dist/skeleton.tar.gz"
    yarn workspaces focus --all --production
    tar xzf "$dist/bundle.tar.gz"`);
  return path.join(app.folder, '../image');
}
