import { APPROVALS } from './approvals';
import { DOCUMENTS } from './documents';
import { PROMOTIONS } from './promotions';
import { ROLLBACKS } from './rollbacks';
import { STAGES } from './stages';

export const CASES = [
  ...APPROVALS,
  ...PROMOTIONS,
  ...STAGES,
  ...ROLLBACKS,
  ...DOCUMENTS,
];
