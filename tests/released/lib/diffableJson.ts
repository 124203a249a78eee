const MAX_LINE_LENGTH = 300;

/**
 * Serializes to diff-friendly JSON: only long values are split across lines.
 */
export function toDiffableJson(value: unknown, indent = ''): string {
  const text = JSON.stringify(value);
  if (
    text.length <= MAX_LINE_LENGTH ||
    typeof value !== 'object' ||
    value === null
  ) {
    return text;
  }
  const inner = `${indent} `;
  const [open, close] = Array.isArray(value) ? '[]' : '{}';
  const entries = Array.isArray(value)
    ? value.map(item => toDiffableJson(item, inner))
    : Object.entries(value)
        .filter(([, item]) => item !== undefined)
        .map(
          ([key, item]) =>
            `${JSON.stringify(key)}:${toDiffableJson(item, inner)}`,
        );
  return `${open}\n${inner}${entries.join(`,\n${inner}`)}\n${indent}${close}`;
}
