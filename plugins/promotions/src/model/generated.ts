import { PipelineSummary } from '@promotions/backstage-plugin-promotions-common';
import { GENERATED_REF } from '@promotions/backstage-plugin-promotions-common/pages';

export function isGenerated({ document }: PipelineSummary): boolean {
  return document.ref === GENERATED_REF;
}
