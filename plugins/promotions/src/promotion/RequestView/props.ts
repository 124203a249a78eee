import { FreightWithStatus } from '@promotions/backstage-plugin-promotions-common';
import { Member } from '../Decision';
import { RequestState } from './useRequest';

/** Props that the parts of the request view share. */
export interface RequestPartProps extends RequestState {
  pipelineId: string;
  freightById: ReadonlyMap<string, FreightWithStatus>;
  members: Member[];
  /** Display names of the whole set and of the stage. */
  names: { freight: string; stage: string };
  /** Called after each attempt. A failure can mean that the view is stale. */
  onChanged(): void;
}
