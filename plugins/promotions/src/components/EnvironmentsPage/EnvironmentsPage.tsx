import { useState } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import { promotionsApiRef } from '../../api';
import { usePages } from '../../hooks/usePages';
import { useTexts } from '../../hooks/useTexts';
import { RuleList } from '../common';
import { EnvironmentCard } from './EnvironmentCard';
import { NewEnvironmentDialog } from './NewEnvironmentDialog';

/** Lists the environments that administrators manage. */
export function EnvironmentsPage() {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const [creating, setCreating] = useState(false);
  const pages = usePages(
    async query => (await api.listEnvironments?.(query)) ?? { items: [] },
  );
  return (
    <>
      <RuleList
        texts="environments"
        pages={pages}
        isOrdered
        create={{
          label: t('environments.new'),
          onPress: () => setCreating(true),
        }}
      >
        {environment => <EnvironmentCard environment={environment} />}
      </RuleList>
      {creating && (
        <NewEnvironmentDialog
          onClose={() => setCreating(false)}
          onCreated={() => {
            setCreating(false);
            pages.refresh();
          }}
        />
      )}
    </>
  );
}
