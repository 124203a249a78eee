/** Selects the items of a target. A missing target, on either side, means all of them. */
export function appliesToTarget(target: string | undefined) {
  return (item: { target?: string }): boolean =>
    !item.target || !target || item.target === target;
}
