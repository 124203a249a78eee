import {
  LogLine,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import { stepName } from '@promotions/backstage-plugin-promotions-common/pages';

/** One occurrence of the search text in a line's message. */
export interface LogMatch {
  line: LogLine;
  start: number;
  end: number;
}

/** Finds the text, ignoring case, in the order of the step list. */
export function searchLog(lines: LogLine[], text: string): LogMatch[] {
  if (text.trim() === '') {
    return [];
  }
  // Lowercasing instead would shift the offsets of some characters.
  const pattern = new RegExp(text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'), 'gi');
  return [...lines]
    .sort((a, b) => a.step - b.step)
    .flatMap(line =>
      [...line.message.matchAll(pattern)].map(({ 0: found, index = 0 }) => ({
        line,
        start: index,
        end: index + found.length,
      })),
    );
}

/** Formats a log as plain text, oldest line first. */
export function logText(lines: LogLine[], steps: StepRecord[]): string {
  const names = new Map(
    steps.map(step => [
      step.index,
      step.target ? `${stepName(step)} (${step.target})` : stepName(step),
    ]),
  );
  return lines
    .map(
      ({ at, level, step, message }) =>
        `${at} ${level.toUpperCase()} [${names.get(step)}] ${message}\n`,
    )
    .join('');
}
