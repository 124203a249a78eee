import { useApi } from '@backstage/core-plugin-api';
import { Freeze } from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { RuleDialogProps } from '../RuleForm/useRuleEditor';
import { useTexts } from '../../texts/useTexts';
import { FreezeDraft } from './createFreeze';
import { toFreezeDraft } from '../RuleForm/ruleRequests';
import { FormDialog } from '../Form';
import { FreezeFields } from './FreezeFields';

/** Edits a freeze. Its name stays, because overrides refer to it. */
export function EditFreezeDialog(
  props: RuleDialogProps<Freeze> & { rule: Freeze },
) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { rule } = props;
  const { id, name } = rule;
  const save = async ({ title, ...draft }: FreezeDraft) => {
    await api
      .updateFreeze(id, { ...draft, name, ...(title !== name && { title }) })
      .finally(props.onSettled);
    props.onClose();
  };
  return (
    <FormDialog<FreezeDraft>
      title={t('freezeForm.edit', { name: rule.title ?? name })}
      labels={{
        submit: t('form.save'),
        cancel: t('newFreeze.cancel'),
        failed: t('form.saveFailed'),
      }}
      initial={toFreezeDraft(rule)}
      onSubmit={save}
      onClose={props.onClose}
      onReload={props.onReload}
    >
      {freeze => <FreezeFields field={freeze} ruleId={id} />}
    </FormDialog>
  );
}
