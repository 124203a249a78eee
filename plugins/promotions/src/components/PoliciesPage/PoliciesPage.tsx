import { Button } from '@backstage/ui';
import { useApi } from '@backstage/core-plugin-api';
import { promotionsApiRef } from '../../api';
import { usePages } from '../../hooks/usePages';
import { useTexts } from '../../hooks/useTexts';
import { RuleList } from '../common';
import { PolicyCard } from './PolicyCard';

/** Lists the policies in evaluation order. */
export function PoliciesPage() {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const pages = usePages(query => api.listPolicies(query));
  const { loadMore } = pages;
  return (
    <>
      <RuleList texts="policies" pages={pages} isOrdered>
        {policy => <PolicyCard policy={policy} />}
      </RuleList>
      {loadMore && (
        <Button variant="secondary" onPress={loadMore}>
          {t('policies.more')}
        </Button>
      )}
    </>
  );
}
