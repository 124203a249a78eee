import { Radio, RadioGroup, TextField } from '@backstage/ui';
import { scheduleProblem } from '@promotions/backstage-plugin-promotions-common/engine';
import { useTexts } from '../../hooks/useTexts';
import { FreezeFields, FreezeFormError } from '../../lib/freezeRequest';
import { localTimeZone } from '../../lib/localTime';
import { DateTimeField } from '../common';

/** Form fields for a one-time or recurring freeze window. */
export function WindowFields(props: {
  fields: FreezeFields;
  change(changes: Partial<FreezeFields>): void;
  errors: FreezeFormError[];
}) {
  const t = useTexts();
  const { fields, change, errors } = props;
  return (
    <>
      <RadioGroup
        label={t('newFreeze.kind')}
        orientation="horizontal"
        value={fields.kind}
        onChange={value => change({ kind: value as FreezeFields['kind'] })}
      >
        <Radio value="absolute">{t('newFreeze.absolute')}</Radio>
        <Radio value="recurring">{t('newFreeze.recurring')}</Radio>
      </RadioGroup>
      {fields.kind === 'absolute' ? (
        <>
          <DateTimeField
            label={t('newFreeze.from')}
            description={t('newFreeze.fromHelp')}
            value={fields.from}
            onChange={from => change({ from })}
          />
          <DateTimeField
            label={t('newFreeze.to')}
            description={t('newFreeze.toHelp', { timeZone: localTimeZone() })}
            value={fields.to}
            onChange={to => change({ to })}
            problem={
              errors.includes('to') ? t('newFreeze.toBeforeFrom') : undefined
            }
          />
        </>
      ) : (
        <>
          <TextField
            label={t('newFreeze.schedule')}
            description={
              errors.includes('schedule')
                ? scheduleProblem(fields.schedule.trim())
                : t('newFreeze.scheduleHelp')
            }
            isInvalid={errors.includes('schedule')}
            isRequired
            value={fields.schedule}
            onChange={schedule => change({ schedule })}
          />
          <TextField
            label={t('newFreeze.duration')}
            description={t(
              errors.includes('duration')
                ? 'newFreeze.durationWrong'
                : 'newFreeze.durationHelp',
            )}
            isInvalid={errors.includes('duration')}
            isRequired
            value={fields.duration}
            onChange={duration => change({ duration })}
          />
          <TextField
            label={t('newFreeze.timeZone')}
            isRequired
            value={fields.timeZone}
            onChange={timeZone => change({ timeZone })}
          />
        </>
      )}
    </>
  );
}
