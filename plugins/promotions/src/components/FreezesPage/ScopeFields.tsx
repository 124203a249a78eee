import { useState } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import { TextField } from '@backstage/ui';
import {
  FleetApi,
  FreezeSelection,
  MatrixColumn,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsFleetApiRef } from '../../api';
import { useFleetChoices } from '../../hooks/useFleetChoices';
import { useTexts } from '../../hooks/useTexts';
import { useDebouncedQuery } from '../../hooks/useDebouncedQuery';
import { FreezeFields, FreezeFormError } from '../../lib/freezeRequest';
import { Problem } from '../common';
import { closestFirst, ListPicker, Picker } from './Picker';

const SEARCH_LIMIT = 50;

/** Form fields for the scope of a freeze. */
export function ScopeFields(props: {
  fields: FreezeFields;
  change(changes: Partial<FreezeFields>): void;
  errors: FreezeFormError[];
}) {
  const t = useTexts();
  const api = useApi(promotionsFleetApiRef);
  const { fields, change, errors } = props;
  const choices = useFleetChoices();
  const [search, setSearch] = useState('');
  const name = search.trim();
  const found = useDebouncedQuery(name, () => findComponents(api, name));
  const selectionProps = (of: keyof FreezeSelection) => ({
    of,
    value: fields[of],
    onChange: (value: string[]) => change({ [of]: value }),
  });
  return (
    <>
      <Picker
        {...selectionProps('entityRefs')}
        search={{ value: search, onChange: setSearch }}
        matches={found.data}
      />
      {found.error && <Problem error={found.error} onRetry={found.refresh} />}
      <ListPicker {...selectionProps('owners')} all={choices.data?.owners} />
      <ListPicker
        {...selectionProps('environments')}
        all={choices.data && likeliestFirst(choices.data.environments)}
      />
      {choices.error && (
        <Problem error={choices.error} onRetry={choices.refresh} />
      )}
      <TextField
        label={t('newFreeze.stages')}
        description={t('newFreeze.stagesHelp')}
        value={fields.stages}
        onChange={stages => change({ stages })}
      />
      <TextField
        label={t('newFreeze.labels')}
        description={t('newFreeze.labelsHelp')}
        isInvalid={errors.includes('labels')}
        value={fields.labels}
        onChange={labels => change({ labels })}
      />
    </>
  );
}

/** Sorts environments with a title first, then downstream before upstream. */
function likeliestFirst(upstreamFirst: MatrixColumn[]): string[] {
  return [...upstreamFirst]
    .reverse()
    .sort((a, b) => Number(!a.title) - Number(!b.title))
    .map(({ name }) => name);
}

async function findComponents(api: FleetApi, name: string): Promise<string[]> {
  const { items, nextCursor } = await api.getMatrix({
    name,
    limit: SEARCH_LIMIT,
  });
  // The exact match may be on a later page than the partial matches.
  const exact =
    nextCursor && /^[\w.-]+$/.test(name)
      ? (await api.getMatrix({ entityRef: [`component:${name}`] })).items
      : [];
  return closestFirst([...exact, ...items].map(row => row.entityRef));
}
