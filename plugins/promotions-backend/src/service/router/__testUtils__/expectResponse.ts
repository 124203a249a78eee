import { Operation } from '@promotions/backstage-plugin-promotions-common/internal';
import { Response } from 'supertest';

/**
 * Asserts the status, and that the body exactly matches the operation's schema.
 */
export function expectResponse(
  response: Response,
  operation: Operation,
  status: number,
) {
  expect([response.status, response.body.error]).toEqual([status, undefined]);
  expect(Object.keys(operation.success)).toContain(String(status));
  if (operation.result) {
    expect(operation.result.parse(response.body)).toEqual(response.body);
  }
}
