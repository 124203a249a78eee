import { StepWork } from '@promotions/backstage-plugin-promotions-common/internal';
import { Mask } from './Mask';
import { OutputSealer } from './OutputSealer';

/** The secrets that go into a step. */
export interface StepSecrets {
  /** The secrets that the step names, by name. */
  values: Record<string, string>;
  /** Changes when a secret of the work is rotated or loses its grant. */
  fingerprint: string;
  /** The keys of `with` that contain a secret or a secret output. */
  fields: string[];
  /** Whether `with` reads a secret output of an earlier step. */
  readsOutputs: boolean;
  /** The work to render `with` against. */
  work: StepWork;
  mask: Mask;
  sealer: OutputSealer;
}
