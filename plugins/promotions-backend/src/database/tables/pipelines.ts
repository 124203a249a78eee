import {
  DocumentStatus,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import { Millis } from '../sql/rows';

export interface PipelineRow {
  id: string;
  entity_ref: string;
  ref: string;
  name: string;
  title: string | null;
  description: string | null;
  state: PipelineSummary['state'];
  revision: number;
  /** Incremented when the active document or the entity changes. */
  declared: number;
  /** See `changesVersions`. */
  versions_revision?: number;
  document: string | null;
  source: string | null;
  etag: string | null;
  document_state: DocumentStatus['state'];
  document_url: string | null;
  document_errors: string;
  read_at: Millis | null;
  in_force_since: Millis | null;
  entity: string;
  wake_at: Millis | null;
  /** Equals `wake_at` if that wake-up is only for a condition's expiry. */
  expiry_at?: Millis | null;
  /** The wake-up time to use if that expiry is extended. */
  rests_until?: Millis | null;
  /** The first failure of the pass. See `IS_FAILING`. */
  pass_failing_since?: Millis | null;
  /** When a scan retries the failing pass. */
  pass_retry_at?: Millis | null;
  /** JSON: the identity marks of all its documents, past and present. See `marksOf`. */
  fingerprint: string | null;
  declaration: string | null;
  /** JSON: see `Unchecked`. Pauses automatic promotion. */
  unchecked: string | null;
  /** JSON: see `Resemblance`. Pauses automation. */
  resembles: string | null;
  confirmed_by: string | null;
  replaced_by: string | null;
  archived_at: Millis | null;
  created_at: Millis;
  updated_at: Millis;
}
