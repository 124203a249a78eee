import {
  declaredOrigin,
  includesArtifact,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Cache } from '@promotions/backstage-plugin-promotions-node/internal';
import {
  scheduleArtifactLookups,
  ScheduledLookup,
} from '../../planner/pass/artifactLookups';
import { recordLookups } from '../../engine/commands/freight/missingArtifacts';
import { DiscoveryContext } from './pollSubscription';
import { resolveArtifacts } from './resolveArtifacts';

/** Looks up missing artifacts again: when that is due, and when a promotion is requested. */
export class MissingArtifactPoller {
  /** The occasion of the last lookup, by pipeline and freight. */
  readonly #lastLookups = new Cache<string>();

  constructor(private readonly context: DiscoveryContext) {}

  /** Call it after each pass, which schedules the next one. Never rejects. */
  async poll(snapshot: PipelineSnapshot): Promise<void> {
    const { access, logger } = this.context;
    const { pipelineId, entityRef } = snapshot;
    const due = scheduleArtifactLookups(snapshot, access.now()).filter(it =>
      this.#claim(pipelineId, it),
    );
    const warn = (error: Error) =>
      logger.warn(
        `Failed to look up the missing artifacts of ${entityRef}`,
        error,
      );
    for (const { freight } of due) {
      try {
        const draft = await resolveArtifacts(this.context, pipelineId, {
          origin: declaredOrigin(freight),
          artifacts: freight.artifacts,
        });
        draft.lookups?.failed
          ?.filter(it =>
            includesArtifact(freight.missing!.artifacts, it.artifact),
          )
          .forEach(it => warn(it.error));
        await recordLookups(access, pipelineId, freight, draft);
      } catch (error) {
        warn(error as Error);
      }
    }
  }

  #claim(pipelineId: string, { freight, nextAt, requests }: ScheduledLookup) {
    const key = `${pipelineId} ${freight.id}`;
    const occasion = [nextAt, ...requests].join();
    const isNew = this.#lastLookups.get(key) !== occasion;
    this.#lastLookups.set(key, occasion);
    return isNew;
  }
}
