import { Checkbox, Radio, RadioGroup } from '@backstage/ui';
import { useApi } from '@backstage/core-plugin-api';
import { Policy } from '@promotions/backstage-plugin-promotions-common';
import { promotionsApiRef } from '../../api';
import { RuleDialogProps } from '../RuleForm/useRuleEditor';
import { useTexts } from '../../texts/useTexts';
import { Field, fieldOf, orEmpty } from '../Form/field';
import { PolicyDraft, toPolicyRequest } from '../RuleForm/ruleRequests';
import {
  Columns,
  DurationInput,
  FormDialog,
  Group,
  IntegerInput,
  TextInput,
} from '../Form';
import { ScopeFields } from '../RuleForm';
import { GateRows } from './GateRows';
import { RollbackTriggers } from './RollbackTriggers';

/** Creates or edits a policy. */
export function PolicyDialog(props: RuleDialogProps<Policy>) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { rule } = props;
  const save = async (request: PolicyDraft) => {
    await (
      rule ? api.updatePolicy(rule.id, request) : api.createPolicy(request)
    ).finally(props.onSettled);
    props.onClose();
  };
  return (
    <FormDialog<PolicyDraft>
      title={
        rule ? t('policyForm.edit', { name: rule.name }) : t('policies.new')
      }
      labels={{
        submit: t(rule ? 'form.save' : 'form.create'),
        cancel: t('form.cancel'),
        failed: t('form.saveFailed'),
      }}
      initial={rule ? toPolicyRequest(rule) : { name: '' }}
      onSubmit={save}
      onClose={props.onClose}
      onReload={props.onReload}
    >
      {policy => (
        <>
          <Columns
            left={
              <>
                <TextInput
                  field={fieldOf(policy, 'name')}
                  label={t('policyForm.name')}
                  help={t('policyForm.nameHelp')}
                  required
                />
                <TextInput
                  field={fieldOf(policy, 'description')}
                  label={t('form.description')}
                  multiline
                />
                <AutomationFields field={policy} stored={rule} />
                <IntegerInput
                  field={fieldOf(policy, 'position')}
                  label={t('form.position')}
                  help={t('policyForm.positionHelp')}
                  placeholder="0"
                />
              </>
            }
            right={
              <ScopeFields
                kind="policy"
                field={policy}
                draft={{
                  replaces: rule?.id,
                  fields: {
                    ...policy.value,
                    name: policy.value.name || undefined,
                    description: undefined,
                  },
                }}
              />
            }
          />
          <GateRows field={orEmpty(fieldOf(policy, 'gates'), [])} />
        </>
      )}
    </FormDialog>
  );
}

function AutomationFields(props: {
  field: Field<PolicyDraft>;
  stored?: Policy;
}) {
  const t = useTexts();
  const { field, stored } = props;
  const { autoPromotion, autoRollback, rollbackGracePeriod, gates } =
    field.value;
  const { maxAutoChange, overwriteOutsideChanges: overwrites } = field.value;
  const { allowIdleUpstream, allowUnwatchedUpstream } = field.value;
  const hasEffect =
    autoPromotion !== undefined || autoRollback !== undefined || gates?.length;
  return (
    <Group
      path="automation"
      label={t('policyForm.automation')}
      help={t('policyForm.automationHelp')}
      problem={hasEffect ? undefined : t('policyForm.noEffect')}
    >
      <SwitchField
        label={t('policyForm.autoPromotion')}
        value={autoPromotion}
        onChange={value =>
          field.set({
            ...field.value,
            autoPromotion: value,
            maxAutoChange: value ? maxAutoChange : undefined,
            allowIdleUpstream: value ? allowIdleUpstream : undefined,
            allowUnwatchedUpstream: value ? allowUnwatchedUpstream : undefined,
            overwriteOutsideChanges:
              value || autoRollback ? overwrites : undefined,
          })
        }
      />
      {autoPromotion && (
        <RadioGroup
          label={t('policyForm.maxAutoChange')}
          description={t('policyForm.maxAutoChangeHelp')}
          orientation="horizontal"
          value={maxAutoChange ?? 'any'}
          onChange={key =>
            fieldOf(field, 'maxAutoChange').set(
              key === 'patch' || key === 'minor' ? key : undefined,
            )
          }
        >
          <Radio value="any">{t('policyForm.anyChange')}</Radio>
          <Radio value="minor">{t('policyForm.minorChange')}</Radio>
          <Radio value="patch">{t('policyForm.patchChange')}</Radio>
        </RadioGroup>
      )}
      {autoPromotion &&
        (['allowIdleUpstream', 'allowUnwatchedUpstream'] as const).map(key => (
          <Checkbox
            key={key}
            isSelected={field.value[key] === true}
            onChange={value => fieldOf(field, key).set(value || undefined)}
          >
            {t(`policyForm.${key}`)}
          </Checkbox>
        ))}
      <SwitchField
        label={t('policyForm.autoRollback')}
        value={autoRollback}
        onChange={value =>
          field.set({
            ...field.value,
            autoRollback: value,
            rollbackOn: value ? stored?.rollbackOn : undefined,
            rollbackGracePeriod: value ? rollbackGracePeriod : undefined,
            overwriteOutsideChanges:
              value || autoPromotion ? overwrites : undefined,
          })
        }
      />
      {autoRollback && (
        <RollbackTriggers
          field={fieldOf(field, 'rollbackOn')}
          isStored={stored?.rollbackOn !== undefined}
        />
      )}
      {(autoRollback || rollbackGracePeriod !== undefined) && (
        <DurationInput
          field={fieldOf(field, 'rollbackGracePeriod')}
          label={t('policyForm.gracePeriod')}
          help={t('policyForm.gracePeriodHelp')}
        />
      )}
      {(autoPromotion || autoRollback) && (
        <Checkbox
          isSelected={overwrites === true}
          onChange={value =>
            fieldOf(field, 'overwriteOutsideChanges').set(value || undefined)
          }
        >
          {t('policyForm.overwrite')}
        </Checkbox>
      )}
    </Group>
  );
}

/** On, off, or left to the next matching policy. */
function SwitchField(props: {
  label: string;
  value: boolean | undefined;
  onChange(value: boolean | undefined): void;
}) {
  const t = useTexts();
  return (
    <RadioGroup
      label={props.label}
      orientation="horizontal"
      value={String(props.value ?? 'unset')}
      onChange={key =>
        props.onChange(key === 'unset' ? undefined : key === 'true')
      }
    >
      <Radio value="unset">{t('policyForm.unset')}</Radio>
      <Radio value="true">{t('policyForm.on')}</Radio>
      <Radio value="false">{t('policyForm.off')}</Radio>
    </RadioGroup>
  );
}
