import { useApi } from '@backstage/core-plugin-api';
import { policyManagePermission } from '@promotions/backstage-plugin-promotions-common';
import { useIsAllowed } from '../../data/useIsAllowed';
import { promotionsApiRef } from '../../api';
import { usePages } from '../../data/usePages';
import { useRuleEditor } from '../RuleForm/useRuleEditor';
import { useTexts } from '../../texts/useTexts';
import { LoadMore, RuleList } from '../../ui';
import { RuleActions } from '../RuleForm';
import { PolicyDialog } from './PolicyDialog';
import { PolicyTable } from './PolicyTable';

/** Lists the policies in evaluation order. */
export function PoliciesPage() {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const isAllowed = useIsAllowed();
  const allowed = isAllowed(policyManagePermission);
  const pages = usePages(query => api.listPolicies(query));
  const editor = useRuleEditor(pages);
  const { loadMore } = pages;
  return (
    <>
      <RuleList
        texts="policies"
        pages={pages}
        create={
          allowed
            ? { label: t('policies.new'), onPress: () => editor.open() }
            : undefined
        }
        table={policies => (
          <PolicyTable
            policies={policies}
            actionsOf={policy =>
              allowed &&
              policy.source === 'database' && (
                <RuleActions
                  texts="policies"
                  name={policy.name}
                  onEdit={() => editor.open(policy)}
                  onDelete={() => api.deletePolicy(policy.id)}
                  onDeleted={pages.refresh}
                />
              )
            }
          />
        )}
      />
      <LoadMore label={t('policies.more')} onPress={loadMore} />
      {editor.dialog && <PolicyDialog key={editor.key} {...editor.dialog} />}
    </>
  );
}
