import { stringify } from 'yaml';

/** Formats a value as one line of YAML, which a user can paste into a file. */
export function formatInline(value: unknown): string {
  return stringify(value, {
    collectionStyle: 'flow',
    flowCollectionPadding: false,
    lineWidth: 0,
    singleQuote: true,
  }).trim();
}
