/** Counts the lines of `before` between the common prefix and suffix. */
export function changedLines(before: string, after: string): number {
  const [old, now] = [before, after].map(text => text.split(/\r?\n/));
  const same = (a: string[], b: string[]) => {
    const end = a.findIndex((line, index) => line !== b[index]);
    return end < 0 ? a.length : end;
  };
  const above = same(old, now);
  const rest = old.slice(above);
  return rest.length - same(rest.reverse(), now.slice(above).reverse());
}
