/** Invisible, and no markup has it in its middle. */
const BREAK = '\u200b';

/**
 * Backstage shows a description as text, but its e-mail processor puts it into
 * HTML as it is. So it cannot be escaped, and must hold no tags.
 */
export function withoutTags(text: string): string {
  return text.replace(/<(?=[a-z/!?@#])/gi, `<${BREAK}`);
}

/**
 * Slack makes mentions and links of angle brackets. Chats that take its format
 * also make them of `@all` and of Markdown.
 */
export function asChatText(text: string): string {
  return text
    .replace(/&/g, '&amp;')
    .replace(/</g, '&lt;')
    .replace(/>/g, '&gt;')
    .replace(/[@`]|\](?=[([:])/g, `$&${BREAK}`)
    .replace(/\s+/g, ' ');
}
