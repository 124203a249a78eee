import { Radio, RadioGroup } from '@backstage/ui';
import { TimeWindowDocument } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { Field, fieldOf } from '../Form/field';
import {
  localTimeZone,
  toLocalInput,
  toTimestamp,
} from '../../model/localTime';
import { DateTimeField } from '../../ui';
import {
  DurationInput,
  FieldRow,
  TextInput,
  useFieldError,
  useRawField,
} from '../Form';
import { ScheduleFields } from './ScheduleFields';

/** Edits a one-time or recurring window of a freeze or gate. */
export function WindowFields(props: {
  field: Field<TimeWindowDocument>;
  /** Without a start, a freeze starts now. A gate's window is unbounded. */
  kind: 'freeze' | 'gate';
}) {
  const t = useTexts();
  const { field } = props;
  const { schedule, from, to } = field.value;
  const isFreeze = props.kind === 'freeze';
  const start = from ?? (isFreeze ? new Date().toISOString() : undefined);
  const endsTooEarly = to && start && Date.parse(to) <= Date.parse(start);
  const timeZone = localTimeZone();
  return (
    <>
      <RadioGroup
        label={t('newFreeze.kind')}
        orientation="horizontal"
        value={schedule === undefined ? 'absolute' : 'recurring'}
        onChange={kind =>
          field.set(
            kind === 'absolute' ? {} : { schedule: '', duration: '', timeZone },
          )
        }
      >
        <Radio value="absolute">{t('newFreeze.absolute')}</Radio>
        <Radio value="recurring">{t('newFreeze.recurring')}</Radio>
      </RadioGroup>
      {schedule === undefined ? (
        <FieldRow>
          <InstantInput
            field={fieldOf(field, 'from')}
            label={t('newFreeze.from')}
            help={t(isFreeze ? 'newFreeze.fromHelp' : 'windowForm.fromHelp')}
          />
          <InstantInput
            field={fieldOf(field, 'to')}
            label={t('newFreeze.to')}
            help={t(isFreeze ? 'newFreeze.toHelp' : 'windowForm.toHelp', {
              timeZone,
            })}
            problem={endsTooEarly ? t('newFreeze.toBeforeFrom') : undefined}
          />
        </FieldRow>
      ) : (
        <>
          <ScheduleFields field={fieldOf(field, 'schedule')} />
          <FieldRow>
            <DurationInput
              field={fieldOf(field, 'duration')}
              label={t('newFreeze.duration')}
              placeholder={t('newFreeze.durationHelp')}
              required
            />
            <TextInput
              field={fieldOf(field, 'timeZone')}
              label={t('newFreeze.timeZone')}
              required
            />
          </FieldRow>
        </>
      )}
    </>
  );
}

function InstantInput(props: {
  field: Field<string | undefined>;
  label: string;
  help: string;
  problem?: string;
}) {
  const { path, value, set } = useRawField(
    props.field,
    toLocalInput,
    toTimestamp,
  );
  return (
    <DateTimeField
      label={props.label}
      description={props.help}
      value={value}
      onChange={set}
      problem={useFieldError(path, props.problem)}
    />
  );
}
