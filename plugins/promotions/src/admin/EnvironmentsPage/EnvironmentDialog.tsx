import { useApi } from '@backstage/core-plugin-api';
import {
  Environment,
  EnvironmentRequest,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { RuleDialogProps } from '../RuleForm/useRuleEditor';
import { useTexts } from '../../texts/useTexts';
import { fieldOf, orEmpty } from '../Form/field';
import { toEnvironmentRequest } from '../RuleForm/ruleRequests';
import { Columns, FormDialog, IntegerInput, TextInput } from '../Form';
import { PeoplePicker } from '../RuleForm';
import { ResourceFields } from './ResourceFields';

/** Creates or edits an environment. */
export function EnvironmentDialog(props: RuleDialogProps<Environment>) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { rule } = props;
  const save = async (request: EnvironmentRequest) => {
    await (
      rule
        ? api.updateEnvironment(rule.id, request)
        : api.createEnvironment(request)
    ).finally(props.onSettled);
    props.onClose();
  };
  return (
    <FormDialog<EnvironmentRequest>
      title={
        rule
          ? t('environmentForm.edit', { name: rule.title ?? rule.name })
          : t('newEnvironment.heading')
      }
      labels={{
        submit: t(rule ? 'form.save' : 'newEnvironment.create'),
        cancel: t('newEnvironment.cancel'),
        failed: t(rule ? 'form.saveFailed' : 'newEnvironment.failed'),
      }}
      initial={rule ? toEnvironmentRequest(rule) : { name: '' }}
      onSubmit={save}
      onClose={props.onClose}
      onReload={props.onReload}
    >
      {environment => (
        <Columns
          left={
            <>
              {(['name', 'title'] as const).map(key => (
                <TextInput
                  key={key}
                  field={fieldOf(environment, key)}
                  label={t(`newEnvironment.${key}`)}
                  help={t(`newEnvironment.${key}Help`)}
                  required={key === 'name'}
                />
              ))}
              <TextInput
                field={fieldOf(environment, 'description')}
                label={t('form.description')}
                multiline
              />
              <PeoplePicker
                field={fieldOf(environment, 'owners')}
                label={t('newEnvironment.owners')}
                help={t('environmentForm.ownersHelp')}
              />
              <IntegerInput
                field={fieldOf(environment, 'position')}
                label={t('form.position')}
                help={t('environmentForm.positionHelp')}
                placeholder="0"
              />
            </>
          }
          right={
            <ResourceFields field={orEmpty(fieldOf(environment, 'owns'), {})} />
          }
        />
      )}
    </FormDialog>
  );
}
