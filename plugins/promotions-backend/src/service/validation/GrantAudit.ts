import { LoggerService } from '@backstage/backend-plugin-api';
import { DocumentError } from '@promotions/backstage-plugin-promotions-common';
import { Store } from '../../database/Store';
import { mapInSlices, runInSlices } from '../../lib/timeSlices';
import { Grant } from '../../outbound/grants';
import { coversRepository } from '../../outbound/patterns';
import { nameOf } from '../../outbound/permissions';
import { WritablePaths } from '../../outbound/writablePaths';

type Pipeline = Awaited<ReturnType<Store['listStoredEntities']>>[number];

/** A file to which the pipeline of an entity writes versions. */
interface VersionFile {
  entityRef: string | undefined;
  repository: string;
  path: string;
}

/** Finds grants that let a pipeline write the files of another entity's. */
export class GrantAudit {
  constructor(
    private readonly grants: readonly Grant[],
    private readonly store: Pick<
      Store,
      'listDesiredStates' | 'listStoredEntities'
    >,
  ) {}

  async of(pipelineId: string): Promise<DocumentError[]> {
    const warnings = await this.#warnings(({ id }) => id === pipelineId);
    const place = { path: 'promotions.grants', line: 0, column: 0 };
    return warnings.map(message => ({ ...place, message }));
  }

  async log(logger: LoggerService): Promise<void> {
    (await this.#warnings(() => true)).forEach(text => logger.warn(text));
  }

  /** Returns at most one warning for each grant. */
  async #warnings(isIncluded: (pipeline: Pipeline) => boolean) {
    const pipelines = await this.store.listStoredEntities();
    const refs = new Map(pipelines.map(it => [it.id, it.entityRef]));
    const files = new Map<string, VersionFile[]>();
    for (const state of await this.store.listDesiredStates()) {
      const { pipelineId, repository, fields } = state;
      const entityRef = refs.get(pipelineId);
      const list = files.get(repository) ?? [];
      list.push(...fields.map(({ path }) => ({ entityRef, repository, path })));
      files.set(repository, list);
    }
    const included = pipelines.filter(isIncluded);
    const warnings: string[] = [];
    for (const grant of this.grants) {
      const selected = included.filter(({ entity }) => grant.entities(entity));
      const warning =
        selected.length > 0 &&
        (await runInSlices(findOverlap(grant, selected, files)));
      warnings.push(...(warning ? [warning] : []));
    }
    return warnings;
  }
}

function* findOverlap(
  grant: Grant,
  selected: Pipeline[],
  byRepository: Map<string, VersionFile[]>,
) {
  for (const { url, paths = [] } of grant.repositories) {
    const covered = yield* mapInSlices(byRepository, ([repository, list]) =>
      URL.canParse(repository) && coversRepository(url, new URL(repository))
        ? list
        : [],
    );
    const files = covered.flat();
    for (const { entityRef, entity } of selected) {
      const writable = new WritablePaths(paths, nameOf(entity));
      const file = files.find(
        it => it.entityRef !== entityRef && writable.covers(it.path),
      );
      if (file) {
        return `Grant \`${grant.name}\` lets ${entityRef} change ${file.path} in ${file.repository}, which ${file.entityRef} deploys. Narrow its \`paths\` or \`entities\`.`;
      }
      yield;
    }
  }
  return undefined;
}
