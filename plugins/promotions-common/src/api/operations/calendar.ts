import { z } from 'zod';
import { freezeManagePermission, policyManagePermission } from '../permissions';
import {
  calendarQueryFields,
  calendarSchema,
  freezePreviewSchema,
  freezeScopeRequestSchema,
  policyPreviewSchema,
  policyScopeRequestSchema,
} from '../schemas';
import { operation } from './operation';
import { freezeParams } from './parameters';

export const calendarOperations = {
  getCalendar: operation({
    id: 'getCalendar',
    method: 'get',
    path: '/fleet/calendar',
    tag: 'fleet',
    summary: 'Get the windows, freezes and releases of a month',
    query: z.strictObject(calendarQueryFields),
    result: calendarSchema,
    success: { 200: 'The calendar for the month.' },
  }),
  previewFreeze: operation({
    id: 'previewFreeze',
    method: 'post',
    path: '/fleet/freeze-preview',
    tag: 'administration',
    summary: 'Preview the stages and effects of a freeze',
    permission: freezeManagePermission,
    body: freezeScopeRequestSchema,
    result: freezePreviewSchema,
    success: {
      200: 'The matching stages that you can read. No freeze is created.',
    },
  }),
  previewFreezeEnd: operation({
    id: 'previewFreezeEnd',
    method: 'get',
    path: '/freezes/{freezeId}/end-preview',
    tag: 'administration',
    summary: 'Preview what starts when a freeze is ended',
    permission: freezeManagePermission,
    params: freezeParams,
    result: freezePreviewSchema,
    success: {
      200: 'The effects in the stages that you can read. The freeze does not end.',
    },
  }),
  previewPolicy: operation({
    id: 'previewPolicy',
    method: 'post',
    path: '/fleet/policy-preview',
    tag: 'administration',
    summary: 'Preview the stages and effects of a policy',
    permission: policyManagePermission,
    body: policyScopeRequestSchema,
    result: policyPreviewSchema,
    success: {
      200: 'The matching stages that you can read. No policy is created.',
    },
  }),
};
