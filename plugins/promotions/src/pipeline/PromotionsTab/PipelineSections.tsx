import { useState } from 'react';
import { Button } from '@backstage/ui';
import AddIcon from '@material-ui/icons/Add';
import { EntityDelivery } from '../../metrics/Summary';
import { isGenerated } from '../../model/generated';
import { useTexts } from '../../texts/useTexts';
import { FreightStrip } from '../FreightStrip';
import { NewFreightDialog } from '../NewFreightDialog';
import { PipelineHistory } from './PipelineHistory';
import { PipelineViewProps, SectionContext } from './PipelineView';

/** The versions, history and delivery metrics of a pipeline. */
export function PipelineSections(
  props: SectionContext & Pick<PipelineViewProps, 'live' | 'state' | 'change'>,
) {
  const t = useTexts();
  const { board, selected, live, state, change } = props;
  const [creating, setCreating] = useState(false);
  return (
    <>
      <FreightStrip
        board={board}
        live={live}
        selected={selected}
        onSelect={freight => change({ freight })}
        onChanged={props.onChanged}
        actions={
          board.permissions.createFreight &&
          !isGenerated(board.pipeline) && (
            <Button
              size="small"
              variant="secondary"
              iconStart={<AddIcon aria-hidden fontSize="inherit" />}
              onPress={() => setCreating(true)}
            >
              {t('tab.newFreight')}
            </Button>
          )
        }
      />
      <PipelineHistory
        pipelineId={board.pipeline.id}
        live={live}
        open={state.history !== 'hidden'}
        onToggle={show => change({ history: show ? undefined : 'hidden' })}
      />
      <EntityDelivery board={board} />
      {creating && (
        <NewFreightDialog
          pipelineId={board.pipeline.id}
          origins={board.origins}
          freight={live.freight}
          onClose={() => setCreating(false)}
          onCreated={freight => {
            setCreating(false);
            live.refresh();
            change({ freight: freight.id });
          }}
        />
      )}
    </>
  );
}
