import { administrationOperations } from './administration';
import { approvalOperations } from './approvals';
import { bulkOperations } from './bulk';
import { deliveryOperations } from './delivery';
import { calendarOperations } from './calendar';
import { catchUpOperations } from './catchUp';
import { changeLogOperations } from './changeLog';
import { freightOperations } from './freight';
import { generatedOperations } from './generated';
import { logOperations } from './logs';
import { matrixOperations } from './matrix';
import { pipelineOperations } from './pipelines';
import { promotionOperations } from './promotions';
import { runOperations } from './runs';
import { serviceOperations } from './service';
import { stageOperations } from './stages';
import { templateOperations } from './templates';
import { validationOperations } from './validation';
import { trainOperations } from './trains';

export type { Operation, OperationTypes } from './operation';
/** All REST API operations, keyed by id. */
export const operations = {
  ...pipelineOperations,
  ...validationOperations,
  ...matrixOperations,
  ...freightOperations,
  ...promotionOperations,
  ...runOperations,
  ...logOperations,
  ...approvalOperations,
  ...bulkOperations,
  ...trainOperations,
  ...stageOperations,
  ...deliveryOperations,
  ...calendarOperations,
  ...changeLogOperations,
  ...catchUpOperations,
  ...administrationOperations,
  ...templateOperations,
  ...generatedOperations,
  ...serviceOperations,
};
