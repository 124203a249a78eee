import { z } from 'zod';
import { freezeManagePermission } from '../../permissions';
import {
  calendarQueryFields,
  calendarSchema,
  freezePreviewSchema,
  freezeScopeRequestSchema,
} from '../schemas';
import { operation } from './operation';

/** @internal */
export const calendarOperations = {
  getCalendar: operation({
    id: 'getCalendar',
    method: 'get',
    path: '/fleet/calendar',
    tag: 'fleet',
    summary: 'Get the windows, freezes and releases of a month',
    query: z.strictObject(calendarQueryFields),
    result: calendarSchema,
    success: { 200: 'The month.' },
  }),
  previewFreeze: operation({
    id: 'previewFreeze',
    method: 'post',
    path: '/fleet/freeze-preview',
    tag: 'administration',
    summary: 'Find out which stages a freeze would apply to',
    permission: freezeManagePermission,
    body: freezeScopeRequestSchema,
    result: freezePreviewSchema,
    success: { 200: 'The stages that the caller may see. Nothing is frozen.' },
  }),
};
