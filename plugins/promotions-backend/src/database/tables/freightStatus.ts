import {
  Clearing,
  freightRejectPermission,
  FreightStatus,
  promotionCreatePermission,
  Rejection,
  RollbackMark,
} from '@promotions/backstage-plugin-promotions-common';
import { FreightInStage } from '../../planner/pass/state/freight';
import { flag, instant, json, number, text } from './column';
import { Table } from './Table';

/*
 * The tables in this file store `FreightStatus` by freight and stage, except
 * `currentlyIn`, which comes from `stays`.
 */

type OfFreight<Item> = { freight: string } & Item;

/** The `stage` value of a row that applies to the whole pipeline. */
const EVERY_STAGE = '';

export const verifications = new Table<
  FreightInStage & FreightStatus['verifiedIn'][string]
>({
  name: 'verifications',
  key: ['freight', 'stage'],
  columns: {
    freight: text('freight_id'),
    stage: text('stage'),
    verifiedAt: instant('verified_at'),
    longestSoakMs: number('longest_soak_ms'),
    leftAt: instant('left_at'),
    leftWith: json('left_with'),
    environment: text('environment'),
    deployed: flag('deployed'),
    external: flag('external'),
    unproven: flag('unproven'),
    evidenceGap: text('evidence_gap'),
  },
});

export const baselines = new Table<
  FreightInStage & NonNullable<FreightStatus['baselineOf']>[string]
>({
  name: 'baselines',
  key: ['freight', 'stage'],
  columns: {
    freight: text('freight_id'),
    stage: text('stage'),
    replacedAt: instant('replaced_at'),
    destination: text('destination'),
    adopted: flag('adopted'),
  },
});

export const clearings = new Table<FreightInStage & Clearing>({
  name: 'clearings',
  key: ['freight', 'stage'],
  columns: {
    freight: text('freight_id'),
    stage: text('stage'),
    reason: text('reason'),
    by: text('cleared_by'),
    at: instant('cleared_at'),
  },
});

/** The stored `promotionId` of a rollback by hand. */
export const NO_PROMOTION = '';

export const rollbackMarks = new Table<FreightInStage & RollbackMark>({
  name: 'rollback_marks',
  key: ['freight', 'stage'],
  liftPermission: promotionCreatePermission,
  columns: {
    freight: text('freight_id'),
    stage: text('stage'),
    kind: text('kind'),
    at: instant('rolled_back_at'),
    requestedAt: instant('requested_at'),
    by: text('rolled_back_by'),
    promotionId: text('promotion_id'),
    reason: text('reason'),
    cause: text('cause'),
    ineffective: flag('ineffective'),
  },
});

export const rejections = new Table<OfFreight<Rejection>>({
  name: 'rejections',
  key: ['freight', 'stage'],
  liftPermission: freightRejectPermission,
  columns: {
    freight: text('freight_id'),
    stage: text('stage', EVERY_STAGE),
    reason: text('reason'),
    environments: json('environments'),
    by: text('rejected_by'),
    at: instant('rejected_at'),
  },
});

export const liftedRejections = new Table<
  OfFreight<NonNullable<FreightStatus['liftedRejections']>[number]>
>({
  name: 'lifted_rejections',
  key: ['freight', 'stage'],
  columns: {
    freight: text('freight_id'),
    stage: text('stage', EVERY_STAGE),
    by: text('lifted_by'),
    at: instant('lifted_at'),
  },
});
