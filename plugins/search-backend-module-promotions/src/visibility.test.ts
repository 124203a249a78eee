import { catalogEntityReadPermission } from '@backstage/plugin-catalog-common/alpha';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { pipelineReadPermission } from '@promotions/backstage-plugin-promotions-common';
import {
  installDocumentAuthorization,
  documentReadPermission,
  documentResourceRef,
} from './visibility';

const credentials = mockCredentials.user();

describe('a batch with document and other permissions', () => {
  it('is decided in order, and other requests pass through', async () => {
    const permissions = mockServices.permissions.mock({
      authorize: async requests =>
        requests.map(({ resourceRef }) => ({
          result:
            resourceRef === 'hidden'
              ? AuthorizeResult.DENY
              : AuthorizeResult.ALLOW,
        })),
    });
    const { authorize } = permissions;
    installDocumentAuthorization(permissions);
    const other = {
      permission: catalogEntityReadPermission,
      resourceRef: 'component:default/other',
    };
    const documentRequest = (pipeline: string) => ({
      permission: documentReadPermission,
      resourceRef: documentResourceRef('component:default/shop', pipeline),
    });

    const decisions = await permissions.authorize(
      [
        documentRequest('seen'),
        { ...other, resourceRef: 'hidden' },
        documentRequest('hidden'),
        other,
      ],
      { credentials },
    );

    expect(decisions.map(({ result }) => result)).toEqual([
      'ALLOW',
      'DENY',
      'DENY',
      'ALLOW',
    ]);
    expect(authorize).toHaveBeenCalledTimes(1);
    expect(authorize.mock.calls[0][0]).toContainEqual({
      permission: pipelineReadPermission,
      resourceRef: 'seen',
    });
    expect(authorize.mock.calls[0][0].at(-1)).toBe(other);
  });
});
