import { PipelineSummary } from '@promotions/backstage-plugin-promotions-common';
import { narrowSummary } from './summary';

it("reports an outage without the document's location", () => {
  const errors = [{ message: 'Failed to read secret.yaml', transient: true }];
  const pipeline = { document: { state: 'Good', errors } } as PipelineSummary;
  expect(narrowSummary(pipeline).document.errors).toMatchObject([
    {
      message: 'Failed to read the document. Retrying later.',
      transient: true,
    },
  ]);
});
