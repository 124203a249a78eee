import { useState } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import {
  TrainPlanRow,
  TrainRequest,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsFleetApiRef } from '../api';
import { usePolling } from '../data/usePolling';

export type TrainScope = Pick<
  TrainRequest,
  'system' | 'pipelines' | 'continues'
>;

type Choice = NonNullable<TrainRequest['members']>[number];

export type TrainDraft = ReturnType<typeof useTrainDraft>;

/** Previews a train, and again after each change that the user makes to it. */
export function useTrainDraft(scope: TrainScope, environment: string) {
  const api = useApi(promotionsFleetApiRef);
  const [choices, setChoices] = useState<Record<string, Choice>>({});
  const request: TrainRequest = {
    ...scope,
    environment,
    members: Object.values(choices),
  };
  const revision = JSON.stringify(request);
  const preview = usePolling({
    key: environment,
    revision,
    load: async () => ({ ...(await api.previewTrain(request)), revision }),
  });
  const change = (
    rows: TrainPlanRow[],
    toChange: (row: TrainPlanRow) => Partial<Choice>,
  ) =>
    setChoices(previous => ({
      ...previous,
      ...Object.fromEntries(
        rows.map(it => [
          it.id,
          {
            ...previous[it.id],
            ...toChange(it),
            pipeline: it.pipeline.id,
            stage: it.stage,
          },
        ]),
      ),
    }));
  return {
    request,
    preview,
    choices,
    /** Whether the preview shows the latest change. */
    isCurrent: preview.data?.revision === revision,
    choose: (row: TrainPlanRow, choice: Partial<Choice>) =>
      change([row], () => choice),
    /**
     * Moves a member to a wave. It also pins the wave of every other member,
     * because waves are numbered without gaps and could otherwise shift.
     */
    move: (row: TrainPlanRow, wave: number) =>
      change(preview.data?.rows.filter(it => it.wave) ?? [], it => ({
        wave: it.id === row.id ? wave : it.wave,
      })),
  };
}
