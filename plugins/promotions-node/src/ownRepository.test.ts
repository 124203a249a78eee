import { ConfigReader } from '@backstage/config';
import { ScmIntegrations } from '@backstage/integration';
import { entityFile } from './ownRepository';

const integrations = ScmIntegrations.fromConfig(new ConfigReader({}));

it.each(['acme/platform/releases', 'acme/platform/src/web'])(
  'finds the file of an entity in the GitLab project %s',
  project => {
    const url = `https://gitlab.com/${project}/-/blob/main/catalog-info.yaml`;
    const annotations = { 'backstage.io/managed-by-location': `url:${url}` };

    const file = entityFile({ metadata: { annotations } }, integrations);

    expect(file?.repository.href).toBe(`https://gitlab.com/${project}`);
    expect(file).toMatchObject({ branch: 'main', path: 'catalog-info.yaml' });
  },
);
