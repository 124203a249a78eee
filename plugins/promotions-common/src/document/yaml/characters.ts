import { charge } from '../../support/budget';

/** Blanks, and characters without a width, that YAML takes for text. */
const ODD =
  '\\u00a0\\u00ad\\u1680\\u2000-\\u200f\\u2028\\u2029\\u202f\\u205f\\u2060\\u3000\\ufeff';
const BLANK = new RegExp(`[\\s${ODD}]`);
const BEFORE = new RegExp(`^${BLANK.source}+`);

/** One of them, wherever it stands. */
export const ODD_BLANK = new RegExp(`[${ODD}]`);
/** One of them where the structure of a document asks for a blank. */
export const ODD_STRUCTURE = new RegExp(
  `^[ ${ODD}]*[${ODD}]|^\\s*(?:- +)*[\\w.-]+:[ ]*[${ODD}]|^\\s*-[${ODD}]`,
);

/** The text without any blanks around it, visible or not. */
export function trimmed(text: string): string {
  // A pattern that ends in `$` would take quadratic time.
  let end = text.length;
  while (end > 0 && BLANK.test(text[end - 1])) {
    end--;
  }
  return text.slice(0, end).replace(BEFORE, '');
}

/** What stands in the place of a blank, and how to mend it. */
export function tellOddBlank(text: string): string {
  const character = ODD_BLANK.exec(text)?.[0] ?? '\u00a0';
  const name =
    character === '\u00a0' ? 'a no-break space' : 'an invisible character';
  return `There is ${name} (${codeOf(
    character,
  )}) here, which YAML does not treat as a space. Replace it with an ordinary space, or remove it.`;
}

/** The text with the codes of such characters in their places. */
export function revealed(text: string): string {
  charge(1 + text.length / 50);
  return text.replace(
    new RegExp(ODD_BLANK, 'g'),
    character => `<${codeOf(character)}>`,
  );
}

function codeOf(character: string): string {
  const code = character.charCodeAt(0).toString(16).toUpperCase();
  return `U+${code.padStart(4, '0')}`;
}

/** The text in quotes, as YAML reads it. */
export function quoted(text: string): string {
  charge(5 + text.length / 50);
  return text.includes("'") && !/["\\]/.test(text)
    ? `"${text}"`
    : `'${text.replace(/'/g, "''")}'`;
}
