import { Pipeline } from '@promotions/backstage-plugin-promotions-common';
import {
  matchPipelines,
  pipelineRefs,
  Stored,
} from '../database/identityMatching/matchPipelines';
import { FileContent } from './DocumentFiles';
import { DocumentReference } from './references';

export interface ReadFile {
  reference: DocumentReference;
  content: FileContent;
  /** The active pipelines that came from this file. */
  existing: Stored[];
}

/** A pipeline that the entity has after this sync. */
export interface Assignment {
  file: ReadFile;
  ref: string;
  /** Absent for a new pipeline. */
  id?: string;
  /** Absent if the file is unchanged or broken. */
  pipeline?: Pipeline;
}

/**
 * Decides which stored pipeline each document of an entity continues.
 *
 * @returns new pipelines last, because they may take a reference that is freed
 */
export function assignPipelines(
  files: ReadFile[],
  stored: Stored[],
): Assignment[] {
  const pinned = files.flatMap(({ content, existing }) =>
    content.kind === 'good' ? [] : existing,
  );
  const free = stored.filter(each => !pinned.includes(each));
  const declared = files.flatMap(({ reference: { ref }, content }) =>
    content.kind === 'good'
      ? content.pipelines.map(({ name }) => ({ ref, name }))
      : [],
  );
  const matches = matchPipelines(declared, free);
  // If a document moved to a file that cannot be read yet, it stays active.
  const unmatched = free.filter(
    each => each.archivedAt === undefined && !matches.includes(each),
  );
  const assignments = files.flatMap((file): Assignment[] => {
    const { reference, content, existing } = file;
    const members =
      content.kind === 'good'
        ? content.pipelines.map(pipeline => ({
            name: pipeline.name,
            pipeline,
            match: matches.shift(),
          }))
        : (existing.length > 0 ? existing : unmatched.splice(0)).map(match => ({
            name: match.name,
            pipeline: undefined,
            match,
          }));
    const refs = pipelineRefs(
      reference.ref,
      members.map(({ name, match }) => ({ name, before: match?.ref })),
    );
    return members.length > 0
      ? members.map(({ pipeline, match }, index) => ({
          file,
          pipeline,
          id: match?.id,
          ref: refs[index],
        }))
      : [{ file, ref: reference.ref }];
  });
  return assignments.sort((a, b) => Number(!a.id) - Number(!b.id));
}
