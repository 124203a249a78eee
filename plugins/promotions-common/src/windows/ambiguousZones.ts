/** Abbreviation to the zone that it is read as, and the one often meant. */
const AMBIGUOUS_ZONES = new Map([
  ['ACT', ['Australia/Darwin', 'America/Rio_Branco']],
  ['ART', ['Africa/Cairo', 'America/Argentina/Buenos_Aires']],
  ['AST', ['America/Anchorage', 'America/Halifax']],
  ['BST', ['Asia/Dhaka', 'Europe/London']],
  ['CST', ['America/Chicago', 'Asia/Shanghai']],
  ['ECT', ['Europe/Paris', 'America/Guayaquil']],
  ['EST', ['America/Panama', 'America/New_York']],
  ['IST', ['Asia/Kolkata', 'Europe/Dublin']],
  ['MST', ['America/Phoenix', 'America/Denver']],
  ['NST', ['Pacific/Auckland', 'America/St_Johns']],
  ['PST', ['America/Los_Angeles', 'Asia/Manila']],
  ['SST', ['Pacific/Guadalcanal', 'Asia/Singapore']],
]);

/**
 * Returns a warning for each ambiguous `timeZone` anywhere in a JSON value.
 * Such zones are not refused, because existing rules must keep their meaning.
 *
 * @public
 */
export function timeZoneWarnings(value: unknown): string[] {
  return [...new Set(zonesIn(value))].flatMap(name => {
    const zones = AMBIGUOUS_ZONES.get(name.toUpperCase());
    return zones
      ? `Time zone \`${name}\` is ambiguous and is read as \`${zones[0]}\`. Did you mean \`${zones[1]}\`?`
      : [];
  });
}

function zonesIn(value: unknown): string[] {
  return typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([key, item]) =>
        key === 'timeZone' && typeof item === 'string' ? item : zonesIn(item),
      )
    : [];
}
