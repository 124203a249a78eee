const PLACEHOLDER = /^(none|placeholder|todo|changeme|0\.0\.0|)$/i;

/** Whether a version field's value says that the service was never deployed. */
export function isPlaceholder(version: string): boolean {
  return PLACEHOLDER.test(version);
}
