import {
  Appended,
  PipelineSnapshot,
  NewTimelineEntry,
} from '@promotions/backstage-plugin-promotions-common/internal';

const EMPTY: Appended = {
  timeline: [],
  stays: [],
  transitions: [],
  promotions: [],
  tasks: [],
  events: [],
};

export function append<S extends PipelineSnapshot, K extends keyof Appended>(
  snapshot: S,
  kind: K,
  items: Appended[K],
): S {
  if (items.length === 0) {
    return snapshot;
  }
  const { appended = EMPTY } = snapshot;
  return {
    ...snapshot,
    appended: { ...appended, [kind]: [...appended[kind], ...items] },
  };
}

/** Appends timeline entries. */
export function appendTimeline<S extends PipelineSnapshot>(
  snapshot: S,
  ...entries: NewTimelineEntry[]
): S {
  return append(snapshot, 'timeline', entries);
}
