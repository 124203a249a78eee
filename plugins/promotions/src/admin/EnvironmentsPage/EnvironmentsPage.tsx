import { useApi } from '@backstage/core-plugin-api';
import { environmentManagePermission } from '@promotions/backstage-plugin-promotions-common';
import { useIsAllowed } from '../../data/useIsAllowed';
import { promotionsApiRef } from '../../api';
import { usePages } from '../../data/usePages';
import { useRuleEditor } from '../RuleForm/useRuleEditor';
import { useTexts } from '../../texts/useTexts';
import { RuleList } from '../../ui';
import { RuleActions } from '../RuleForm';
import { EnvironmentCard } from './EnvironmentCard';
import { EnvironmentDialog } from './EnvironmentDialog';

/** Lists the environments that administrators manage. */
export function EnvironmentsPage() {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const isAllowed = useIsAllowed();
  const allowed = isAllowed(environmentManagePermission);
  const pages = usePages(query => api.listEnvironments(query));
  const editor = useRuleEditor(pages);
  return (
    <>
      <RuleList
        texts="environments"
        pages={pages}
        isOrdered
        create={
          allowed
            ? { label: t('environments.new'), onPress: () => editor.open() }
            : undefined
        }
      >
        {environment => (
          <EnvironmentCard environment={environment}>
            {allowed && environment.source === 'database' && (
              <RuleActions
                texts="environments"
                name={environment.title ?? environment.name}
                onEdit={() => editor.open(environment)}
                onDelete={() => api.deleteEnvironment(environment.id)}
                onDeleted={pages.refresh}
              />
            )}
          </EnvironmentCard>
        )}
      </RuleList>
      {editor.dialog && (
        <EnvironmentDialog key={editor.key} {...editor.dialog} />
      )}
    </>
  );
}
