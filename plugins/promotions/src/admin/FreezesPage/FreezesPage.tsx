import { useState } from 'react';
import { Alert, Button, Flex } from '@backstage/ui';
import { useApi } from '@backstage/core-plugin-api';
import {
  Freeze,
  freezeManagePermission,
} from '@promotions/backstage-plugin-promotions-common';
import { useIsAllowed } from '../../data/useIsAllowed';
import { promotionsApiRef } from '../../api';
import { usePages } from '../../data/usePages';
import { useRuleEditor } from '../RuleForm/useRuleEditor';
import { useTexts } from '../../texts/useTexts';
import { LoadMore, RuleList } from '../../ui';
import { EditFreezeDialog } from './EditFreezeDialog';
import { EndFreeze } from './EndFreeze';
import { FreezeCard } from './FreezeCard';
import { NewFreezeDialog } from './NewFreezeDialog';

/** Lists active and scheduled freezes. */
export function FreezesPage() {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const isAllowed = useIsAllowed();
  const allowed = isAllowed(freezeManagePermission);
  const [creating, setCreating] = useState(false);
  const [created, setCreated] = useState<Freeze>();
  const pages = usePages(query => api.listFreezes(query));
  const { refresh, loadMore } = pages;
  const { dialog, key, open } = useRuleEditor(pages);
  return (
    <>
      {created && (
        <Alert
          role="status"
          status="info"
          icon
          title={t('freezes.created', { name: created.title ?? created.name })}
        />
      )}
      <RuleList
        texts="freezes"
        pages={pages}
        create={
          allowed
            ? { label: t('freezes.new'), onPress: () => setCreating(true) }
            : undefined
        }
      >
        {freeze => (
          <FreezeCard freeze={freeze}>
            {allowed && freeze.source === 'database' && (
              <Flex gap="2">
                <Button
                  size="small"
                  variant="secondary"
                  aria-label={t('form.editOf', {
                    name: freeze.title ?? freeze.name,
                  })}
                  onPress={() => open(freeze)}
                >
                  {t('form.edit')}
                </Button>
                <EndFreeze freeze={freeze} onEnded={refresh} />
              </Flex>
            )}
          </FreezeCard>
        )}
      </RuleList>
      <LoadMore label={t('freezes.more')} onPress={loadMore} />
      {dialog?.rule && (
        <EditFreezeDialog key={key} {...dialog} rule={dialog.rule} />
      )}
      {creating && (
        <NewFreezeDialog
          onClose={() => setCreating(false)}
          onCreated={freeze => {
            setCreating(false);
            setCreated(freeze);
            refresh();
          }}
        />
      )}
    </>
  );
}
