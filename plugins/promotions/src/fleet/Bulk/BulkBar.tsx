import { useState } from 'react';
import { Button, Select } from '@backstage/ui';
import { freezeManagePermission } from '@promotions/backstage-plugin-promotions-common';
import { useIsAllowed } from '../../data/useIsAllowed';
import { useEnvironmentTitle } from '../../data/environmentTitles';
import { useTexts } from '../../texts/useTexts';
import { BulkTask } from './bulk';
import { NewFreezeDialog } from '../../admin/FreezesPage/NewFreezeDialog';
import { BulkDialog } from './BulkDialog';
import styles from './Bulk.module.css';
import { NewTrainDialog } from '../../trains';

const ACTIONS = ['promote', 'approve', 'reject', 'rollBack'] as const;

/** Bulk actions for the selected pipelines in one environment. */
export function BulkBar(props: {
  selection: Array<{ pipelineId: string; entityRef: string }>;
  environments: string[];
  /** Called after the dialog of a performed action closes. */
  onDone(): void;
}) {
  const { selection, environments, onDone } = props;
  const t = useTexts();
  const titleOf = useEnvironmentTitle();
  const isAllowed = useIsAllowed();
  const mayFreeze = isAllowed(freezeManagePermission);
  const [chosen, setChosen] = useState<string>();
  const [task, setTask] = useState<BulkTask>();
  const [isComposing, setComposing] = useState(false);
  const [freezing, setFreezing] = useState(false);
  const environment = environments.find(
    name => name === chosen || environments.length === 1,
  );
  const pipeline = selection.map(({ pipelineId }) => pipelineId);
  return (
    <div role="group" aria-label={t('bulk.bar')} className={styles.line}>
      <Select
        className={styles.environment}
        aria-label={t('bulk.environment')}
        placeholder={t('bulk.choose')}
        size="small"
        value={environment ?? null}
        onChange={key => setChosen(String(key))}
        options={environments.map(name => ({
          value: name,
          label: titleOf(name),
        }))}
      />
      {ACTIONS.map(action => (
        <Button
          key={action}
          size="small"
          variant="secondary"
          isDisabled={!environment || pipeline.length === 0}
          onPress={() =>
            environment && setTask({ action, pipeline, environment })
          }
        >
          {t(`bulk.action.${action}`)}
        </Button>
      ))}
      <Button
        size="small"
        variant="secondary"
        isDisabled={pipeline.length === 0}
        onPress={() => setComposing(true)}
      >
        {t('train.compose.together')}
      </Button>
      {isComposing && (
        <NewTrainDialog
          scope={{ pipelines: pipeline }}
          environments={environments}
          environment={environment}
          onClose={() => setComposing(false)}
        />
      )}
      {mayFreeze && (
        <Button
          size="small"
          variant="secondary"
          isDisabled={pipeline.length === 0}
          onPress={() => setFreezing(true)}
        >
          {t('bulk.freeze')}
        </Button>
      )}
      {task && (
        <BulkDialog
          key={task.action}
          task={task}
          onRollBack={setTask}
          onClose={() => setTask(undefined)}
          onDone={onDone}
        />
      )}
      {freezing && (
        <NewFreezeDialog
          entityRefs={[...new Set(selection.map(({ entityRef }) => entityRef))]}
          environments={environment ? [environment] : []}
          onClose={() => setFreezing(false)}
          onCreated={() => {
            setFreezing(false);
            onDone();
          }}
        />
      )}
    </div>
  );
}
