import { useState } from 'react';
import {
  CreatePromotionResponse,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import { findStage } from '../../model/findStage';
import { StageSnapshot } from '../../model/stageSnapshot';
import { PromotionDraft } from '../../promotion/PromoteDialog';
import { useVersion } from '../../ui';
import { LiveBoard } from '../board/useBoard';
import { isOutdated } from './PromotedAlert';

type Submitted = Omit<PromotionDraft, keyof StageSnapshot> & {
  response: CreatePromotionResponse | undefined;
  /** The pipeline's revision when the response arrived. */
  revision: number;
};

/**
 * Follows a promotion from its dialog to its confirmation. Returns the props of
 * `DraftDialog` and `PromotedAlert`, each only while it is shown.
 */
export function usePromotionDraft(options: {
  pipeline: PipelineSummary;
  live: LiveBoard;
  onSubmitted(): void;
}) {
  const { pipeline, live } = options;
  const { board, freightById } = live;
  const version = useVersion();
  const [draft, setDraft] = useState<PromotionDraft>();
  const [submitted, setSubmitted] = useState<Submitted>();
  const stage = draft && board && findStage(board, draft.stage);
  const freight = draft && freightById.get(draft.freight);
  const dialog = draft &&
    stage &&
    freight && {
      pipelineId: pipeline.id,
      stage,
      freight,
      freightById,
      draft,
      onChange: setDraft,
      onClose: () => setDraft(undefined),
      onDone: (response: CreatePromotionResponse | undefined) => {
        setSubmitted({ ...draft, response, revision: pipeline.revision });
        setDraft(undefined);
        options.onSubmitted();
      },
    };
  const confirmation = submitted &&
    !isOutdated(board, submitted) && {
      response: submitted.response,
      isOverridden: submitted.breakGlass,
      stage: submitted.stage,
      freight: version(freightById.get(submitted.freight), submitted.freight),
      onDismiss: () => setSubmitted(undefined),
    };
  return { draft, setDraft, dialog, confirmation };
}
