import { Alert } from '@backstage/ui';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { stageSituation } from '@promotions/backstage-plugin-promotions-common/engine';
import { Sentence, useVersionIn } from '../../ui';
import { useSituationText } from '../../ui/useSituationText';
import { NextActions, NextActionsProps } from './NextActions';

/** The problem that a stage's card shows, with its actions. */
export function StageNotice(props: NextActionsProps & { stage: BoardStage }) {
  const nameOf = useVersionIn(props.stage, props.now.freightById);
  const textOf = useSituationText(props.stage, nameOf);
  const situation = stageSituation(props.stage, nameOf);
  return (
    <Alert
      icon
      status={situation.tone === 'danger' ? 'danger' : 'warning'}
      title={<Sentence text={textOf(situation)} />}
      description={<NextActions {...props} />}
    />
  );
}
