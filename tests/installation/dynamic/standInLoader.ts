/*
 * A stand-in for `@backstage/frontend-dynamic-feature-loader`, which the test
 * cannot install. The test copies this file into the image's frontend.
 *
 * Like the real loader, it requests the list of remotes from the backend, gives
 * them the app's shared libraries, and adds the default export of each exposed
 * module. Unlike it, it throws errors instead of logging them.
 */
/* eslint-disable @backstage/no-undeclared-imports -- the image's frontend declares them */
import {
  createFrontendFeatureLoader,
  FrontendFeature,
} from '@backstage/frontend-plugin-api';
import { loadModuleFederationHostShared } from '@backstage/module-federation-common';
import { createInstance } from '@module-federation/runtime';

interface Remote {
  remoteInfo: { name: string; entry: string };
  exposedModules: string[];
}

export const standInLoader = createFrontendFeatureLoader({
  async loader({ config }) {
    const backend = config.getString('backend.baseUrl');
    const response = await fetch(
      `${backend}/.backstage/dynamic-features/remotes`,
    );
    const remotes: Remote[] = await response.json();
    const federation = createInstance({
      name: 'app',
      remotes: remotes.map(remote => remote.remoteInfo),
      shared: await loadModuleFederationHostShared(),
    });
    const ids = remotes.flatMap(({ remoteInfo: { name }, exposedModules }) =>
      exposedModules.map(path => (path === '.' ? name : `${name}/${path}`)),
    );
    const modules = await Promise.all(
      ids.map(id => federation.loadRemote<{ default: FrontendFeature }>(id)),
    );
    return modules.map(module => module!.default);
  },
});
