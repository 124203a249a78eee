import { ComponentProps, useState } from 'react';
import {
  Button,
  Checkbox,
  Tag,
  TagGroup,
  Text,
  TextField,
} from '@backstage/ui';
import { FreezeSelection } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../hooks/useTexts';
import { shortRef } from '../../lib/fleetFilter';
import styles from './NewFreeze.module.css';

/** Maximum number of matches, and of selected values, to display. */
const MAX_VISIBLE = 8;

/** Multi-select that scales to thousands of options. */
export function Picker(props: {
  of: keyof FreezeSelection;
  /** Omit if all options fit in the list. */
  search?: { value: string; onChange(text: string): void };
  /** Undefined while loading. */
  matches?: string[];
  value: string[];
  onChange(value: string[]): void;
}) {
  const t = useTexts();
  const { of, search, matches, value, onChange } = props;
  const offered = (matches ?? []).slice(0, MAX_VISIBLE);
  const tagged = search ? value : value.filter(id => !offered.includes(id));
  const note = (text: string) => (
    <Text variant="body-small" color="secondary">
      {text}
    </Text>
  );
  return (
    <fieldset className={styles.picker}>
      <legend>{t(`freezeScope.${of}`)}</legend>
      {note(t(`freezeScope.${of}Help`))}
      {search && (
        <TextField
          aria-label={t(`freezeScope.${of}Search`)}
          placeholder={t(`freezeScope.${of}Search`)}
          autoComplete="off"
          // Enter would submit the form and freeze everything.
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
              onChange(on ? [...value, id] : value.filter(item => item !== id))
            }
          >
            {shortRef(id)}
          </Checkbox>
        ))}
      </div>
      {matches?.length === 0 && note(t('freezeScope.noMatch'))}
      {matches &&
        matches.length > MAX_VISIBLE &&
        note(t('freezeScope.moreMatches'))}
      {tagged.length > 0 && (
        <div className={styles.choices}>
          <TagGroup
            aria-label={t(`freezeScope.${of}`)}
            onRemove={ids => onChange(value.filter(id => !ids.has(id)))}
          >
            {tagged.slice(-MAX_VISIBLE).map(id => (
              <Tag key={id} id={id}>
                {shortRef(id)}
              </Tag>
            ))}
          </TagGroup>
          {tagged.length > MAX_VISIBLE && (
            <>
              {note(
                t('reach.more', {
                  number: String(tagged.length - MAX_VISIBLE),
                }),
              )}
              <Button variant="tertiary" onPress={() => onChange([])}>
                {t(`freezeScope.${of}Clear`)}
              </Button>
            </>
          )}
        </div>
      )}
    </fieldset>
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
  const matches = all?.filter(id => shortRef(id).includes(searchTerm));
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
