import { TaskState } from '@promotions/backstage-plugin-promotions-common';
import { useLanguage } from '../../hooks/useLanguage';
import { useTexts } from '../../hooks/useTexts';
import { taskTone } from '../../lib/tones';
import { StatusBadge } from '../common';

/** The state of a task or phase, capitalized like the states of steps. */
export function TaskBadge({ state }: { state: TaskState }) {
  const language = useLanguage();
  const label = useTexts()(`task.${state}`);
  return (
    <StatusBadge tone={taskTone(state)} plain>
      {label.charAt(0).toLocaleUpperCase(language) + label.slice(1)}
    </StatusBadge>
  );
}
