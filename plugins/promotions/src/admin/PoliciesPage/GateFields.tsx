import {
  Gate,
  GateDocument,
  TimeWindowDocument,
} from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { Field, fieldOf, orEmpty } from '../Form/field';
import { pairsToSettings, settingsToPairs } from '../Form/pairs';
import { localTimeZone } from '../../model/localTime';
import {
  CheckInput,
  Columns,
  DurationInput,
  FieldRow,
  IntegerInput,
  ListInput,
  PairRows,
  Rows,
  TextInput,
} from '../Form';
import { PeoplePicker, WindowFields } from '../RuleForm';

type Spec<K extends Gate['kind']> = Field<NonNullable<GateDocument[K]>>;

export function GateFields(props: {
  kind: Gate['kind'];
  gate: Field<GateDocument>;
}) {
  const t = useTexts();
  const { kind, gate } = props;
  const spec = <K extends Gate['kind']>(key: K) =>
    fieldOf(gate, key) as Spec<K>;
  switch (kind) {
    case 'approval':
      return <ApprovalFields spec={spec(kind)} />;
    case 'check':
      return <CheckFields spec={spec(kind)} />;
    case 'condition':
      return <ConditionFields spec={spec(kind)} />;
    case 'dependency':
      return <DependencyFields spec={spec(kind)} />;
    case 'verifiedIn':
      return <VerifiedInFields spec={spec(kind)} />;
    case 'window':
      return <WindowGateFields spec={spec(kind)} />;
    case 'expression':
      return (
        <TextInput
          field={spec(kind)}
          label={t('gateForm.expression')}
          required
          multiline
        />
      );
    case 'lock':
      return (
        <TextInput field={spec(kind)} label={t('gateForm.lock')} required />
      );
    case 'wait':
      return (
        <DurationInput
          field={spec(kind)}
          label={t('newFreeze.duration')}
          placeholder={t('newFreeze.durationHelp')}
          required
        />
      );
    default:
      return null;
  }
}

function ApprovalFields({ spec }: { spec: Spec<'approval'> }) {
  const t = useTexts();
  return (
    <>
      <FieldRow>
        <IntegerInput
          field={fieldOf(spec, 'count')}
          label={t('gateForm.count')}
          required
        />
        <DurationInput
          field={fieldOf(spec, 'expiresAfter')}
          label={t('gateForm.expiresAfter')}
          placeholder={t('newFreeze.durationHelp')}
        />
      </FieldRow>
      <PeoplePicker
        field={fieldOf(spec, 'from')}
        label={t('gateForm.approvers')}
        help={t('gateForm.approversHelp')}
        offerOwner
      />
      <CheckInput
        field={fieldOf(spec, 'preventSelfApproval')}
        label={t('gateForm.preventSelfApproval')}
      />
    </>
  );
}

function CheckFields({ spec }: { spec: Spec<'check'> }) {
  const t = useTexts();
  return (
    <>
      <TextInput
        field={fieldOf(spec, 'uses')}
        label={t('gateForm.uses')}
        required
      />
      <PairRows
        field={fieldOf(spec, 'with')}
        label={t('gateForm.settings')}
        help={t('gateForm.settingsHelp')}
        addLabel={t('gateForm.addSetting')}
        format={settings => settingsToPairs(settings)}
        parse={pairsToSettings}
      />
      <TextInput
        field={fieldOf(spec, 'expect')}
        label={t('gateForm.expect')}
        help={t('gateForm.expectHelp')}
        multiline
      />
      <FieldRow>
        {(['ttl', 'timeout', 'giveUpAfter'] as const).map(key => (
          <DurationInput
            key={key}
            field={fieldOf(spec, key)}
            label={t(`gateForm.${key}`)}
          />
        ))}
      </FieldRow>
    </>
  );
}

function ConditionFields({ spec }: { spec: Spec<'condition'> }) {
  const t = useTexts();
  const text = (
    key: Exclude<keyof typeof spec.value, 'in' | 'for' | 'sameFreight'>,
  ) => (
    <TextInput
      field={fieldOf(spec, key)}
      label={t(`gateForm.${key}`)}
      required={key === 'type' || key === 'stage'}
    />
  );
  return (
    <>
      <FieldRow>
        {text('type')}
        {text('stage')}
        {text('environment')}
        {text('target')}
      </FieldRow>
      <FieldRow>
        {text('equals')}
        {text('notEquals')}
        <ListInput
          field={fieldOf(spec, 'in')}
          label={t('gateForm.in')}
          placeholder={t('rollout.valuesHelp')}
        />
        {text('matches')}
      </FieldRow>
      <DurationInput
        field={fieldOf(spec, 'for')}
        label={t('gateForm.for')}
        placeholder={t('newFreeze.durationHelp')}
      />
      <CheckInput
        field={fieldOf(spec, 'sameFreight')}
        label={t('gateForm.sameFreight')}
      />
    </>
  );
}

function DependencyFields({ spec }: { spec: Spec<'dependency'> }) {
  const t = useTexts();
  return (
    <FieldRow>
      {(['relation', 'stage', 'constraint'] as const).map(key => (
        <TextInput
          key={key}
          field={fieldOf(spec, key)}
          label={t(`gateForm.${key}`)}
          required={key !== 'constraint'}
        />
      ))}
    </FieldRow>
  );
}

function VerifiedInFields({ spec }: { spec: Spec<'verifiedIn'> }) {
  const t = useTexts();
  return (
    <FieldRow>
      <TextInput
        field={fieldOf(spec, 'environment')}
        label={t('gateForm.environment')}
        required
      />
      <DurationInput
        field={fieldOf(spec, 'soak')}
        label={t('gateForm.soak')}
        placeholder={t('newFreeze.durationHelp')}
      />
    </FieldRow>
  );
}

function WindowGateFields({ spec }: { spec: Spec<'window'> }) {
  const t = useTexts();
  const [left, right] = (['allow', 'deny'] as const).map(key => (
    <Rows<TimeWindowDocument>
      field={orEmpty(fieldOf(spec, key), [])}
      label={t(`gateForm.${key}`)}
      help={t(`gateForm.${key}Help`)}
      addLabel={t(`gateForm.${key}Add`)}
      create={() => ({ schedule: '', duration: '', timeZone: localTimeZone() })}
    >
      {window => <WindowFields kind="gate" field={window} />}
    </Rows>
  ));
  return <Columns left={left} right={right} />;
}
