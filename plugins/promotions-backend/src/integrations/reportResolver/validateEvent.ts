import {
  IncomingDeployment,
  matchesGlob,
} from '@promotions/backstage-plugin-promotions-common';
import { impossibleDeployment } from '../../planner/pass/deployments/impossible';
import { EventOutcome, EventSender } from '../../engine/callers';
import { DeclaredPipeline } from './DeclaredPipelines';

/** The pipeline that an event is accepted for, or the rejection. */
export type EventValidation =
  | { pipelineId: string; refused?: undefined }
  | {
      refused: EventOutcome;
      /**
       * Treat the event as a duplicate if it was stored earlier, when it was
       * still valid.
       */
      unlessTaken?: boolean;
    };

/**
 * Validates an event. A sender without access to the pipeline gets only a 403,
 * whatever else is wrong with the event.
 *
 * @param found - all pipelines that match the event
 */
export function validateEvent(
  event: IncomingDeployment,
  sender: EventSender,
  found: DeclaredPipeline[],
): EventValidation {
  const granted = found.filter(({ entity }) => sender.mayReportFor(entity));
  const [pipeline, another] = granted;
  if (found.length > 0 && !pipeline) {
    return refuse(
      403,
      `Sender ${sender.name} has no access to this pipeline. Ask an administrator to grant it.`,
    );
  }
  if (!pipeline) {
    return refuse(404, 'Pipeline not found.');
  }
  if (another) {
    return refuse(
      422,
      `${pipeline.entityRef} has several pipelines. Specify one in \`pipeline\`.`,
    );
  }
  if (!pipeline.places) {
    return refuse(404, "The pipeline's document has never been valid.");
  }
  const problem = impossibleDeployment(pipeline.places, event);
  if (problem !== undefined) {
    return { ...refuse(422, problem), unlessTaken: true };
  }
  const environment = pipeline.environments.get(event.stage);
  const senders = environment?.owns.senders ?? [];
  return senders.length === 0 ||
    senders.some(pattern => matchesGlob(pattern, sender.name))
    ? { pipelineId: pipeline.id }
    : refuse(
        403,
        `Sender ${sender.name} may not report for the stage ${
          event.stage
        }, which belongs to the environment ${
          environment?.title ?? environment?.name
        }.`,
      );
}

function refuse(status: EventOutcome['status'], message: string) {
  return { refused: { status, message } };
}
