import { useState } from 'react';
import { stringifyEntityRef } from '@backstage/catalog-model';
import { useApi } from '@backstage/core-plugin-api';
import { catalogApiRef } from '@backstage/plugin-catalog-react';
import { useDebouncedQuery } from './useDebouncedQuery';
import { useTexts } from '../../texts/useTexts';
import { useEntityName } from '../../data/useDisplayName';
import { Field } from '../Form/field';
import { Problem } from '../../ui';
import { closestFirst, Picker } from './Picker';

const SEARCH_LIMIT = 50;

/** Stands for the owner of the component in an approval gate. */
const OWNER = 'owner';

/** Selects users and groups from the catalog. */
export function PeoplePicker(props: {
  field: Field<string[] | undefined>;
  label: string;
  help: string;
  offerOwner?: boolean;
}) {
  const t = useTexts();
  const entityName = useEntityName();
  const catalog = useApi(catalogApiRef);
  const [search, setSearch] = useState('');
  const term = search.trim();
  const found = useDebouncedQuery(term, async () => {
    const { items } = await catalog.queryEntities({
      filter: { kind: ['group', 'user'] },
      fullTextFilter: {
        term,
        fields: ['metadata.name', 'metadata.title', 'spec.profile.displayName'],
      },
      fields: ['kind', 'metadata.namespace', 'metadata.name'],
      limit: SEARCH_LIMIT,
    });
    return closestFirst(items.map(stringifyEntityRef));
  });
  const nameOf = (id: string) =>
    id === OWNER
      ? t('people.owner')
      : t(id.startsWith('user:') ? 'people.user' : 'people.group', {
          name: entityName(id),
        });
  return (
    <>
      <Picker
        field={props.field}
        labels={{
          label: props.label,
          help: props.help,
          search: t('people.search'),
          clear: t('people.clear'),
        }}
        search={{ value: search, onChange: setSearch }}
        matches={props.offerOwner && !term ? [OWNER] : found.data}
        nameOf={nameOf}
      />
      {found.error && <Problem error={found.error} onRetry={found.refresh} />}
    </>
  );
}
