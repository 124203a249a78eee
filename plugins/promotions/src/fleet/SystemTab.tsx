import { useState } from 'react';
import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { Button } from '@backstage/ui';
import { EnvironmentsContext } from '../data/environmentTitles';
import { useFocusRecovery } from '../navigation/useFocusRecovery';
import { useTexts } from '../texts/useTexts';
import { NewTrainDialog, TrainList } from '../trains';
import { Empty, Section, StaleAlert, themeClassName } from '../ui';
import { MatrixPage } from './MatrixPage';
import { useMatrix } from './MatrixPage/useMatrix';
import styles from './FleetPage/FleetPage.module.css';

/** The trains of a System, and the matrix of its components. */
export function SystemTab({
  entity,
  hasOwnPipeline,
}: {
  entity: Entity;
  hasOwnPipeline: boolean;
}) {
  const t = useTexts();
  const focusRecovery = useFocusRecovery();
  const system = stringifyEntityRef(entity);
  const query = { system: [system] };
  const matrix = useMatrix(query);
  const [isComposing, setComposing] = useState(false);
  const columns = matrix.data?.columns ?? [];
  const last = columns.at(-1);
  if (matrix.isEmpty) {
    return hasOwnPipeline ? null : (
      <Empty
        title={t('train.noComponents')}
        hint={t('train.noComponentsHint')}
      />
    );
  }
  return (
    <div className={`${styles.page} ${themeClassName}`} {...focusRecovery}>
      {!hasOwnPipeline && <StaleAlert />}
      <EnvironmentsContext.Provider value={columns}>
        <TrainList
          system={system}
          actions={
            last && (
              <Button onPress={() => setComposing(true)}>
                {t('train.compose.releaseTo', {
                  environment: last.title ?? last.name,
                })}
              </Button>
            )
          }
        />
        <Section title={t('train.components')}>
          <MatrixPage query={query} matrix={matrix} hasFilters={false} />
        </Section>
        {isComposing && (
          <NewTrainDialog
            scope={{ system }}
            environments={columns.map(it => it.name)}
            onClose={() => setComposing(false)}
          />
        )}
      </EnvironmentsContext.Provider>
    </div>
  );
}
