import { screen } from '@testing-library/react';
import { Entity } from '@backstage/catalog-model';
import { renderInTestApp } from '@backstage/frontend-test-utils';
import { catalogApiMock } from '@backstage/plugin-catalog-react/testUtils';
import {
  runToEnd,
  validateDocument,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { podinfo } from '../../__testUtils__/entity';
import { softwareTemplateRouteRef } from '../../routes';
import { AddPipeline } from './AddPipeline';

const template: Entity = {
  apiVersion: 'scaffolder.backstage.io/v1beta3',
  kind: 'Template',
  metadata: { name: 'add-promotions-pipeline' },
};

const NO_KINDS = {
  steps: new Map(),
  conditionSources: new Map(),
  freightSources: new Map(),
};

function open(name: string, entities: Entity[] = []) {
  renderInTestApp(<AddPipeline entity={{ ...podinfo, metadata: { name } }} />, {
    apis: [catalogApiMock({ entities })],
    mountedRoutes: {
      '/create/templates/:namespace/:templateName': softwareTemplateRouteRef,
    },
  });
}

describe('AddPipeline', () => {
  it.each(['shop', 'My_Service.v2', '123'])(
    'shows the command, the annotations and a valid recipe for %s',
    async name => {
      open(name);
      const document = await screen.findByText(/kind: Pipeline/);
      const { errors } = runToEnd(
        validateDocument(document.textContent ?? '', NO_KINDS, {
          allowCustomKinds: true,
        }),
      );
      expect(errors).toEqual([]);
      expect(
        screen.getByText(`yarn promotions init ${name} ../gitops`),
      ).toBeVisible();
      expect(screen.getByText(/promotions\/pipeline: service/)).toBeVisible();
      expect(
        screen.getByText(/promotions\/pipeline-ref: dir:\./),
      ).toBeVisible();
      expect(screen.queryByRole('link')).toBeNull();
    },
  );

  it('links to the software template if the catalog has it', async () => {
    open('shop', [template]);
    const link = await screen.findByRole('link');
    expect(decodeURIComponent(link.getAttribute('href') ?? '')).toBe(
      '/create/templates/default/add-promotions-pipeline?formData={"component":"component:default/shop"}',
    );
  });
});
