import { ReactNode } from 'react';
import { useRouteRef } from '@backstage/frontend-plugin-api';
import { MatrixStage } from '@promotions/backstage-plugin-promotions-common';
import { MatrixFinding } from '@promotions/backstage-plugin-promotions-common/engine';
import { usePipelineHref } from '../../navigation/usePipelineHref';
import { StagesInState, StateQuery } from './useStagesInState';
import { useFindingLabel } from '../../ui/useFindingTexts';
import { useTexts } from '../../texts/useTexts';
import { MATRIX_HASH } from '../MatrixPage/query';
import { fullNameOf } from '../MatrixPage/rows';
import { Tone } from '../../model/tones';
import { rootRouteRef } from '../../routes';
import { ToneIcon } from '../../ui';
import { Group } from './Group';
import { Item } from './Item';

/** Lists the stages that match a query, and links to the filtered matrix. */
export function StageGroup(props: {
  title: string;
  tone: Tone;
  /** Defaults to the icon of the tone. */
  icon?: ReactNode;
  query: StateQuery;
  stages: StagesInState | undefined;
  /** Defaults to the label of the finding. */
  detailOf?(stage: MatrixStage, finding?: MatrixFinding): ReactNode;
  empty?: string;
}) {
  const t = useTexts();
  const label = useFindingLabel();
  const root = useRouteRef(rootRouteRef);
  const hrefOf = usePipelineHref();
  const { query, stages, tone } = props;
  const { detailOf = (_, finding) => finding && label(finding) } = props;
  const search = `${query.mine ? 'mine=true&' : ''}state=${query.state}`;
  return stages ? (
    <Group
      title={props.title}
      tone={tone}
      icon={props.icon ?? <ToneIcon tone={tone} />}
      more={stages.more}
      href={root && `${root()}?${search}${MATRIX_HASH}`}
      empty={props.empty}
      items={stages.items.map(({ row, stage, finding }, index) => (
        <Item
          key={`${row.pipelineId} ${stage?.name} ${index}`}
          component={fullNameOf(row)}
          stage={stage?.name}
          detail={
            stage
              ? detailOf(stage, finding)
              : t('matrix.states.invalidDocument')
          }
          href={hrefOf(
            { id: row.pipelineId, entityRef: row.entityRef },
            stage && { stage: stage.name },
          )}
        />
      ))}
    />
  ) : null;
}
