import { ComponentProps, ReactNode, useState } from 'react';
import FilterListIcon from '@material-ui/icons/FilterList';
import { Button } from '@backstage/ui';
import { useQueryParams } from '../../navigation/useQueryParams';
import { useFleetChoices } from '../../data/useFleetChoices';
import { useFleetFilter } from './useFleetFilter';
import { useEntityName } from '../../data/useDisplayName';
import { useTexts } from '../../texts/useTexts';
import { FILTER_KEYS, FILTER_LISTS } from '../../model/fleetFilter';
import { ChoiceMenu } from './ChoiceMenu';
import shared from '../shared.module.css';

type List = (typeof FILTER_LISTS)[number];

/** A filter with several values, and the URL parameter that stores them. */
type Menu = { param: string } & Omit<
  ComponentProps<typeof ChoiceMenu>,
  'onChange'
>;

/**
 * A toolbar whose button shows the fleet's filters. Active filters are always
 * shown. Pages read the result with `useFleetFilter`.
 */
export function FleetFilters(props: {
  /** Shown before the button. */
  search?: ReactNode;
  /** Shown after the button. */
  children?: ReactNode;
  /** Additional filters of the page. */
  menus?: Menu[];
  /** Additional controls behind the button. */
  settings?: ReactNode;
  /** Additional URL parameters that are cleared with the filters. */
  alsoClears?: string[];
}) {
  const t = useTexts();
  const entityName = useEntityName();
  const [params, change] = useQueryParams();
  const [filter] = useFleetFilter();
  const { data, error, refresh } = useFleetChoices();
  const [isOpen, setOpen] = useState(false);
  // A control must not disappear under the user who has just emptied it.
  const [lastUsed, setLastUsed] = useState<string>();
  const keys = [...FILTER_KEYS, ...(props.alsoClears ?? [])];
  const isFiltered = keys.some(key => params.has(key));
  const isShown = (key: string) =>
    isOpen || params.has(key) || key === lastUsed;
  const offered: Record<List, string[] | undefined> = {
    entityRef: [],
    owner: data?.owners,
    system: data?.systems,
    domain: data?.domains,
    type: data?.types,
    tag: data?.tags,
    environment: data?.environments.map(({ name }) => name),
  };
  function labelOf(key: List, id: string) {
    if (key === 'environment') {
      return data?.environments.find(({ name }) => name === id)?.title ?? id;
    }
    return key === 'type' || key === 'tag' ? id : entityName(id);
  }
  const menus: Menu[] = FILTER_LISTS.filter(
    key => isShown(key) && (filter[key] || offered[key]?.length !== 0),
  ).map(key => ({
    param: key,
    label: t(`filters.${key}`),
    // Include values from an outdated link so that they can be deselected.
    options: [
      ...new Set([...(offered[key] ?? []), ...(filter[key] ?? [])]),
    ].map(id => ({ id, label: labelOf(key, id) })),
    value: filter[key] ?? [],
  }));
  function set(key: string, value: string[] | boolean) {
    setLastUsed(key);
    change({ [key]: value });
  }
  function toggle() {
    setLastUsed(undefined);
    setOpen(!isOpen);
  }
  function clear() {
    setLastUsed(undefined);
    change(Object.fromEntries(keys.map(key => [key, undefined])));
  }
  return (
    <div className={shared.tightStack}>
      <div className={shared.row}>
        {props.search}
        <Button
          variant="secondary"
          iconStart={<FilterListIcon />}
          aria-expanded={isOpen}
          onPress={toggle}
        >
          {t('filters.label')}
        </Button>
        {props.children}
      </div>
      {(isOpen || isFiltered || lastUsed) && (
        <div
          role="group"
          aria-label={t('filters.label')}
          className={shared.row}
        >
          {isShown('mine') && (
            <Button
              variant={filter.mine ? 'primary' : 'secondary'}
              aria-pressed={Boolean(filter.mine)}
              onPress={() => set('mine', !filter.mine)}
            >
              {t('filters.mine')}
            </Button>
          )}
          {[...menus, ...(props.menus ?? [])]
            .filter(({ param }) => isShown(param))
            .map(({ param, ...menu }) => (
              <ChoiceMenu
                key={param}
                {...menu}
                onChange={value => set(param, value)}
              />
            ))}
          {isOpen && props.settings}
          {isFiltered && (
            <Button variant="tertiary" onPress={clear}>
              {t('filters.clear')}
            </Button>
          )}
          {error && !data && (
            <Button variant="tertiary" onPress={refresh}>
              {t('filters.reload')}
            </Button>
          )}
        </div>
      )}
    </div>
  );
}
