import { ratio } from '../lib/measure';

/** A result that is Infinity did not arrive within the time limit. */
function format(value: number, unit: string): string {
  if (Number.isNaN(value)) {
    return 'not measured';
  }
  const digits = Number.isInteger(value) || value >= 100 ? 0 : 2;
  return value === Infinity
    ? 'not in time'
    : `${value.toFixed(digits)} ${unit}`.trim();
}

/** Prints a result, and its ratio to a peer or limit. */
export function row(
  name: string,
  value: number,
  unit = '',
  peer?: { name: string; value: number },
): void {
  const comparison = peer
    ? `${
        Number.isFinite(value / peer.value) ? ratio(value, peer.value) : '-'
      } ${peer.name} (${format(peer.value, unit)})`
    : '';
  const result = format(value, unit).padStart(13);
  console.log(`  ${name.padEnd(54)}${result}   ${comparison}`.trimEnd());
}

export const limit = (value: number) => ({ name: 'the limit', value });

export function heading(text: string): void {
  console.log(`\n[${process.uptime().toFixed(0)} s] ${text}`);
}

const aims: string[] = [];

/** Adds a result to the table of aims that ends the run. */
export function aim(
  name: string,
  value: number,
  unit: string,
  max: number,
): void {
  const verdict = value <= max ? 'met' : 'MISSED';
  const result = format(value, unit).padStart(13);
  const share = Number.isFinite(value / max) ? ` (${ratio(value, max)})` : '';
  aims.push(
    `  ${name.padEnd(64)}${result}   at most ${format(
      max,
      unit,
    )}: ${verdict}${share}`,
  );
}

export function printAims(): void {
  heading('Aims');
  aims.forEach(line => console.log(line));
}
