import { LoggerService } from '@backstage/backend-plugin-api';
import { isDeepStrictEqual } from 'node:util';
import { inBatches } from '../../database/sql/rows';
import { readRules } from '../../engine/administration/rules';
import { AccessChecker } from '../../execution/preflight/AccessChecker';
import { NO_ENVIRONMENTS } from '../../outbound/environments/Environments';
import { findInvalidRules } from '../../outbound/environments/invalidRules';
import { PipelineAccess } from '../../engine/PipelineAccess';

/**
 * Reports the gaps in the configuration to operators, so that they learn of them
 * before a team needs a rollback.
 */
export class AccessAudit {
  /** The refusals of the last scan, by pipeline ID. */
  #readOnly = new Map<string, string[]>();

  constructor(
    private readonly access: PipelineAccess,
    private readonly checker: AccessChecker,
    private readonly logger: LoggerService,
  ) {}

  /** The number of pipelines that push where they may only read. */
  get readOnlyPipelines(): number {
    return this.#readOnly.size;
  }

  async listInvalidRules(): Promise<string[]> {
    const { rules, environments } = await readRules(this.access);
    return findInvalidRules(rules, environments, this.access.now()).map(
      ({ message }) => message,
    );
  }

  /** Checks the grants of all pipelines, and logs each refusal once. */
  async scan(): Promise<void> {
    const { store, environments: cache } = this.access;
    const environments = (await cache?.current()) ?? NO_ENVIRONMENTS;
    const refs = new Map(
      (await store.listStoredEntities()).map(it => [it.id, it.entityRef]),
    );
    const found = new Map<string, string[]>();
    for (const ids of inBatches([...refs.keys()])) {
      for (const { id, entity, pipeline } of await store.readDeclared(ids)) {
        const entityRef = refs.get(id)!;
        const writes =
          pipeline &&
          (await this.checker.listWrites({
            pipelineId: id,
            entityRef,
            entity,
            ...environments.assign(pipeline, { id, entityRef }),
          }));
        const refusals = new Set(
          writes?.flatMap(it => it.refusals.map(({ message }) => message)),
        );
        if (refusals.size > 0) {
          found.set(id, [...refusals]);
        }
      }
    }
    const added = [...found].filter(
      ([id, it]) => !isDeepStrictEqual(this.#readOnly.get(id), it),
    );
    this.#readOnly = found;
    added
      .flatMap(([, refusals]) => refusals)
      .forEach(refusal => this.logger.error(refusal));
    if (added.length > 0) {
      this.logger.error(
        `Pipelines that cannot promote or roll back until their grants list \`paths\`: ${found.size}.`,
      );
    }
  }
}
