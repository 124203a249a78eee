import { useState } from 'react';
import { SearchField } from '@backstage/ui';
import { useFleetChoices } from '../../data/useFleetChoices';
import { useTexts } from '../../texts/useTexts';
import { useEntityName } from '../../data/useDisplayName';
import { useEnvironmentTitle } from '../../data/environmentTitles';
import { Choice, DayFields, RangeChoice } from '../../metrics';
import { ChoiceMenu } from '../../ui/FleetFilters';
import { CATEGORIES, useView } from './useView';
import shared from '../../ui/shared.module.css';
import styles from './ChangeLogPage.module.css';

export function Filters() {
  const t = useTexts();
  const entityName = useEntityName();
  const titleOf = useEnvironmentTitle();
  const { data } = useFleetChoices();
  const { range, days, span, category, component, query, change } = useView();
  const offered = {
    environment: data?.environments.map(({ name }) => name) ?? [],
    owner: data?.owners ?? [],
  };
  return (
    <>
      <div role="group" aria-label={t('filters.label')} className={shared.row}>
        {(['environment', 'owner'] as const).map(key => {
          const chosen = [query[key] ?? []].flat();
          const ids = [...new Set([...offered[key], ...chosen])];
          return (
            <ChoiceMenu
              key={key}
              label={t(`filters.${key}`)}
              options={ids.map(id => ({
                id,
                label: key === 'owner' ? entityName(id) : titleOf(id),
              }))}
              value={chosen}
              onChange={all =>
                change({ [key]: all.find(id => !chosen.includes(id)) })
              }
            />
          );
        })}
        <ComponentField
          value={component ?? ''}
          onChange={entityRef => change({ entityRef })}
        />
        <Choice
          label={t('changeLog.categoryLabel')}
          values={CATEGORIES}
          value={category}
          textOf={value => t(`changeLog.category.${value}`)}
          onChange={value => change({ category: value })}
        />
        <RangeChoice value={range} range={span} onChange={change} />
      </div>
      {range === 'custom' && <DayFields days={days} onChange={change} />}
    </>
  );
}

/** Takes free text, because the catalog no longer lists removed components. */
function ComponentField(props: {
  value: string;
  onChange(text: string): void;
}) {
  const t = useTexts();
  const [draft, setDraft] = useState<string>();
  const submit = (text: string) => {
    setDraft(undefined);
    props.onChange(text.trim());
  };
  return (
    <div className={styles.component}>
      <SearchField
        aria-label={t('filters.entityRef')}
        placeholder={t('changeLog.componentHint')}
        value={draft ?? props.value}
        onChange={setDraft}
        onSubmit={submit}
        onClear={() => submit('')}
        onBlur={() => draft !== undefined && submit(draft)}
      />
    </div>
  );
}
