import { useState } from 'react';
import { TimeWindowDocument } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { FreezeDraft, withStart } from './createFreeze';
import { Field, fieldOf, itemsOf } from '../Form/field';
import { Columns, Rows, TextInput } from '../Form';
import { ScopeFields, WindowFields } from '../RuleForm';

/** The inputs of a freeze. Lists the windows if it has several. */
export function FreezeFields(props: {
  field: Field<FreezeDraft>;
  ruleId?: string;
}) {
  const t = useTexts();
  const { field, ruleId } = props;
  const windows = fieldOf(field, 'windows');
  const [isList] = useState(windows.value.length !== 1);
  // A new freeze without a start begins now. Preview it with the epoch as its
  // start, so that the result does not depend on the browser's clock.
  const fields = {
    windows: ruleId ? windows.value : withStart(windows.value, new Date(0)),
  };
  return (
    <Columns
      left={
        <>
          <TextInput
            field={fieldOf(field, 'title')}
            label={t('newFreeze.name')}
            help={t('newFreeze.nameHelp')}
            required
          />
          <TextInput
            field={fieldOf(field, 'reason')}
            label={t('newFreeze.reason')}
            help={t('newFreeze.reasonHelp')}
            required
          />
          {isList ? (
            <Rows<TimeWindowDocument>
              field={windows}
              label={t('freezeForm.windows')}
              addLabel={t('freezeForm.addWindow')}
              create={() => ({})}
            >
              {window => <WindowFields kind="freeze" field={window} />}
            </Rows>
          ) : (
            <WindowFields kind="freeze" field={itemsOf(windows)[0]} />
          )}
        </>
      }
      right={
        <ScopeFields
          kind="freeze"
          field={field}
          draft={{ replaces: ruleId, fields }}
        />
      }
    />
  );
}
