import { FindingKind, RequestState } from '../model';

interface Row {
  kind: FindingKind;
  ofRollback?: FindingKind;
}

export const KINDS_BY_STATE: Record<RequestState, Row> = {
  waiting: { kind: 'queued', ofRollback: 'rollbackRequested' },
  needsApproval: {
    kind: 'needsApproval',
    ofRollback: 'rollbackNeedsApproval',
  },
  needsOverride: { kind: 'needsOverride' },
  rejected: { kind: 'requestRejected' },
  declined: { kind: 'requestDeclined' },
  unattainable: { kind: 'requestUnattainable' },
  outdated: { kind: 'requestOutdated' },
};

export function requestKind(state: RequestState): FindingKind {
  return KINDS_BY_STATE[state].kind;
}
