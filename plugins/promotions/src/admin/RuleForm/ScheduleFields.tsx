import { useState } from 'react';
import { Checkbox } from '@backstage/ui';
import {
  scheduleProblem,
  windowWarnings,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useLanguage } from '../../texts/useLanguage';
import { useTexts } from '../../texts/useTexts';
import { Field } from '../Form/field';
import { toCron, toWeekly } from './weeklySchedule';
import { DateTimeField, Warnings } from '../../ui';
import { Group, TextInput, useRawField } from '../Form';
import styles from './RuleForm.module.css';

/** Monday first. */
const WEEK = [1, 2, 3, 4, 5, 6, 0];

/** Edits a cron expression as weekdays and a time, or as text. */
export function ScheduleFields(props: { field: Field<string | undefined> }) {
  const t = useTexts();
  const { field } = props;
  const cron = field.value ?? '';
  const [isCron, setIsCron] = useState(cron !== '' && !toWeekly(cron));
  const changeMode = (next: boolean) => {
    setIsCron(next);
    // Never submit a schedule that the inputs do not show.
    if (!next && !toWeekly(cron)) {
      field.set('');
    }
  };
  return (
    <>
      {isCron ? (
        <TextInput
          field={field}
          label={t('newFreeze.schedule')}
          help={t('newFreeze.scheduleHelp')}
          required
          problem={scheduleProblem(cron)}
        />
      ) : (
        <WeeklyFields field={{ ...field, value: cron }} />
      )}
      <Warnings warnings={windowWarnings({ schedule: cron })} />
      <Checkbox isSelected={isCron} onChange={changeMode}>
        {t('windowForm.cron')}
      </Checkbox>
    </>
  );
}

function WeeklyFields(props: { field: Field<string> }) {
  const t = useTexts();
  const weekday = new Intl.DateTimeFormat(useLanguage(), { weekday: 'short' });
  const { path, value, set } = useRawField(
    props.field,
    cron => toWeekly(cron) ?? { days: [], time: '09:00' },
    toCron,
  );
  const toggle = (day: number, on: boolean) => {
    const others = value.days.filter(each => each !== day);
    set({ ...value, days: on ? [...others, day] : others });
  };
  return (
    <Group
      path={path}
      label={t('windowForm.days')}
      problem={props.field.value ? undefined : t('windowForm.incomplete')}
    >
      <div className={styles.choices}>
        {WEEK.map(day => (
          <Checkbox
            key={day}
            isSelected={value.days.includes(day)}
            onChange={on => toggle(day, on)}
          >
            {/* January 1, 2023 was a Sunday. */}
            {weekday.format(new Date(2023, 0, 1 + day))}
          </Checkbox>
        ))}
      </div>
      <DateTimeField
        type="time"
        label={t('windowForm.time')}
        value={value.time}
        onChange={time => set({ ...value, time })}
      />
    </Group>
  );
}
