import { Comparison } from './Comparison';

/** Whatever happens to a stage, the backend logs no error, and discovery keeps working. */
export function checkBackend(comparison: Comparison) {
  const { world, board, stages } = comparison;
  const isExpected = stages.some(
    ({ expected }) => expected.label === 'No new versions can arrive',
  );
  comparison.problems.push(
    ...world.backend.log
      .filter(({ level }) => level === 'error')
      .map(({ message }) => `log: ${message}`),
    ...(board.originNotes ?? [])
      .filter(({ failed }) => failed && !isExpected)
      .map(({ message }) => `board: discovery failed: ${message}`),
  );
}
