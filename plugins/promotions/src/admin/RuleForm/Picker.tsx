import { ComponentProps, useState } from 'react';
import { Button, Checkbox, Tag, TagGroup, TextField } from '@backstage/ui';
import { useTexts } from '../../texts/useTexts';
import { useEntityName } from '../../data/useDisplayName';
import { shortRef } from '../../model/fleetFilter';
import { Field, orEmpty } from '../Form/field';
import { Hint } from '../../ui';
import { Group } from '../Form';
import styles from './RuleForm.module.css';

/** Maximum number of matches, and of selected values, to display. */
const MAX_VISIBLE = 8;

export interface PickerLabels {
  label: string;
  help: string;
  search: string;
  clear: string;
}

/** Multi-select that scales to thousands of options. */
export function Picker(props: {
  field: Field<string[] | undefined>;
  labels: PickerLabels;
  /** Omit if all options fit in the list. */
  search?: { value: string; onChange(text: string): void };
  /** Undefined while loading. */
  matches?: string[];
  /** Defaults to the display name of an entity. */
  nameOf?(id: string): string;
  problem?: string;
}) {
  const t = useTexts();
  const entityName = useEntityName();
  const { labels, search, matches, nameOf = entityName } = props;
  const { path, value, set } = orEmpty(props.field, []);
  const offered = (matches ?? []).slice(0, MAX_VISIBLE);
  const tagged = search ? value : value.filter(id => !offered.includes(id));
  return (
    <Group
      path={path}
      label={labels.label}
      help={labels.help}
      problem={props.problem}
    >
      {search && (
        <TextField
          aria-label={labels.search}
          placeholder={labels.search}
          autoComplete="off"
          // Enter would submit the form before the selection is complete.
          onKeyDown={event =>
            event.key === 'Enter'
              ? event.preventDefault()
              : event.continuePropagation()
          }
          {...search}
        />
      )}
      <div className={styles.choices}>
        {offered.map(id => (
          <Checkbox
            key={id}
            isSelected={value.includes(id)}
            onChange={on =>
              set(on ? [...value, id] : value.filter(item => item !== id))
            }
          >
            {nameOf(id)}
          </Checkbox>
        ))}
      </div>
      {matches?.length === 0 && <Hint>{t('freezeScope.noMatch')}</Hint>}
      {matches && matches.length > MAX_VISIBLE && (
        <Hint>{t('freezeScope.moreMatches')}</Hint>
      )}
      {tagged.length > 0 && (
        <div className={styles.choices}>
          <TagGroup
            aria-label={labels.label}
            onRemove={ids => set(value.filter(id => !ids.has(id)))}
          >
            {tagged.slice(-MAX_VISIBLE).map(id => (
              <Tag key={id} id={id}>
                {nameOf(id)}
              </Tag>
            ))}
          </TagGroup>
          {tagged.length > MAX_VISIBLE && (
            <>
              <Hint>
                {t('reach.more', {
                  number: String(tagged.length - MAX_VISIBLE),
                })}
              </Hint>
              <Button variant="tertiary" onPress={() => set([])}>
                {labels.clear}
              </Button>
            </>
          )}
        </div>
      )}
    </Group>
  );
}

/** A picker that filters an already loaded list. */
export function ListPicker({
  all,
  ...props
}: Omit<ComponentProps<typeof Picker>, 'search' | 'matches'> & {
  all?: string[];
}) {
  const [value, onChange] = useState('');
  const searchTerm = value.trim().toLocaleLowerCase('en-US');
  const matches = all?.filter(id =>
    `${shortRef(id)} ${props.nameOf?.(id) ?? ''}`
      .toLocaleLowerCase('en-US')
      .includes(searchTerm),
  );
  return (
    <Picker
      {...props}
      search={all && all.length > MAX_VISIBLE ? { value, onChange } : undefined}
      matches={matches && searchTerm ? closestFirst(matches) : matches}
    />
  );
}

/** Sorts by length so that `api` ranks above `billing-api`. */
export function closestFirst(matches: string[]): string[] {
  return [...new Set(matches)].sort(
    (a, b) => shortRef(a).length - shortRef(b).length,
  );
}
