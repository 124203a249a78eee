import { LongNumber } from '@promotions/backstage-plugin-promotions-common/internal';

/** A value that both YAML and JSON can represent. */
export type Value =
  | string
  | number
  | LongNumber
  | boolean
  | null
  | Value[]
  | { [key: string]: Value };
