import { waitFor } from '@testing-library/react';
import { renderInTestApp } from '@backstage/frontend-test-utils';
import { entityPresentationApiRef } from '@backstage/plugin-catalog-react';
import { Requirement } from '@promotions/backstage-plugin-promotions-common';
import {
  makeApproval,
  makeApprovalRequirement,
} from '../../__testUtils__/build';
import { RequirementMessage } from './RequirementMessage';

const by = 'user:default/rolf';
const approval = makeApproval(by);
const message = 'Frozen until Friday: ask rolf.';

it.each<[string, Partial<Requirement>]>([
  [
    'Approved by Rolf Release.',
    makeApprovalRequirement({ approvals: [approval] }, { status: 'Met' }),
  ],
  [
    'Rejected by Rolf Release: rolf says no',
    makeApprovalRequirement({
      rejections: [{ ...approval, comment: 'rolf says no' }],
    }),
  ],
  [
    'Rejected by Rolf Release: Slow',
    { kind: 'rejected', details: { by, reason: 'Slow' } },
  ],
  [
    'Upstream stages skipped by Rolf Release.',
    { kind: 'upstream', details: { clearing: { by } } },
  ],
  [
    `${message} Created by Rolf Release.`,
    { details: { freeze: { createdBy: by } } },
  ],
])(
  'shows display names, and keeps the text of users: %s',
  async (text, fields) => {
    const snapshot = { entityRef: by, primaryTitle: 'Rolf Release' };
    const forEntity = () => ({ snapshot, promise: Promise.resolve(snapshot) });
    const { container } = renderInTestApp(
      <RequirementMessage
        requirement={{
          id: 'it',
          kind: 'freeze',
          status: 'Unmet',
          message,
          ...fields,
        }}
      />,
      { apis: [[entityPresentationApiRef, { forEntity }]] },
    );
    await waitFor(() => expect(container.textContent).toBe(text));
  },
);
