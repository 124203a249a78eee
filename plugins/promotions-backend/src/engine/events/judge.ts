import {
  IncomingDeployment,
  matchesGlob,
} from '@promotions/backstage-plugin-promotions-common';
import { impossibleDeployment } from '@promotions/backstage-plugin-promotions-common/engine';
import { EventOutcome, EventSender } from '../callers';
import { KnownPipeline } from './DeclaredPipelines';

/** What is to become of an event: taken in for a pipeline, or refused. */
export type Judgement =
  | { pipelineId: string; refused?: undefined }
  | {
      refused: EventOutcome;
      /** It was possible once, if it was taken in then. */
      unlessTaken?: boolean;
    };

/**
 * Whether an event is taken in. Of pipelines that the sender is not granted it
 * is told nothing but that, whatever else is wrong with the event.
 *
 * @param found - all pipelines that the event may mean
 */
export function judge(
  event: IncomingDeployment,
  sender: EventSender,
  found: KnownPipeline[],
): Judgement {
  const granted = found.filter(({ entity }) => sender.maySpeakFor(entity));
  const [pipeline, another] = granted;
  if (found.length > 0 && !pipeline) {
    return refuse(
      403,
      `Sender ${sender.name} has no access to this pipeline. Ask an administrator to grant it.`,
    );
  }
  if (!pipeline) {
    return refuse(404, 'The pipeline does not exist.');
  }
  if (another) {
    return refuse(
      422,
      `${pipeline.entityRef} has several pipelines: say which one in \`pipeline\`.`,
    );
  }
  if (!pipeline.places) {
    return refuse(404, 'The document of the pipeline has never been valid.');
  }
  const why = impossibleDeployment(pipeline.places, event);
  if (why !== undefined) {
    return { ...refuse(422, why), unlessTaken: true };
  }
  const environment = pipeline.environments.get(event.stage);
  const senders = environment?.owns.senders ?? [];
  return senders.length === 0 ||
    senders.some(pattern => matchesGlob(pattern, sender.name))
    ? { pipelineId: pipeline.id }
    : refuse(
        403,
        `The stage ${event.stage} belongs to the environment ${
          environment?.title ?? environment?.name
        }, for which sender ${sender.name} may not report.`,
      );
}

function refuse(status: EventOutcome['status'], message: string) {
  return { refused: { status, message } };
}
