import { MatrixStage } from '@promotions/backstage-plugin-promotions-common';
import {
  MatrixFinding,
  matrixStatesOf,
  released,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Texts, useTexts } from '../../texts/useTexts';
import { useFindingLabel } from '../../ui/useFindingTexts';
import { actualOf, versionsOf } from '../MatrixPage/rows';
import { StageGroup } from './StageGroup';
import { perFinding, StagesInState } from './useStagesInState';

/** Lists the findings on which somebody must act, with one group per label. */
export function FindingGroups({ stages }: { stages: StagesInState }) {
  const t = useTexts();
  const label = useFindingLabel();
  const all = perFinding(stages);
  return [...new Set(all.map(it => label(it.finding)))].map(title => {
    const items = all.filter(it => label(it.finding) === title);
    const [{ stage, finding }] = items;
    // The narrowest filter of the matrix that matches the whole group.
    const state = matrixStatesOf(stage).find(
      name =>
        [finding.kind, released(finding).state].includes(name) &&
        items.every(it => matrixStatesOf(it.stage).includes(name)),
    );
    return (
      <StageGroup
        key={title}
        title={title}
        tone={finding.tone}
        query={{ state: [state ?? 'needsAttention'] }}
        stages={{ ...stages, items }}
        detailOf={(each, its = finding) => versionsIn(t, each, its)}
      />
    );
  });
}

/** Names the versions that a finding is about, as far as the matrix has them. */
function versionsIn(t: Texts, stage: MatrixStage, finding: MatrixFinding) {
  const { state, status } = released(finding);
  const freight = actualOf(stage);
  if (state === 'rolledBack' && stage.rolledBackFrom) {
    return t('fleetAttention.rolledBackFrom', {
      from: stage.rolledBackFrom,
      freight,
    });
  }
  if (state === 'promotionFailed') {
    return freight && t('matrix.after.promotionFailed', { freight });
  }
  const promoted = versionsOf(stage.current);
  if (status === 'InProgress') {
    return versionsOf(stage.incoming) || promoted;
  }
  return status === 'Failed' ? promoted : freight;
}
