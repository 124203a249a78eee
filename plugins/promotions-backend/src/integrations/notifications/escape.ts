import { withoutBackticks } from '@promotions/backstage-plugin-promotions-common/internal';

/** A zero-width space, which breaks up any markup. */
const ZERO_WIDTH_SPACE = '\u200b';

/**
 * Neutralizes HTML tags. Backstage renders a description as text, but its email
 * processor inserts it into HTML unescaped, so escaping cannot work for both.
 */
export function withoutTags(text: string): string {
  return text.replace(/<(?=[a-z/!?@#])/gi, `<${ZERO_WIDTH_SPACE}`);
}

/** Prepares a message of the engine for a notification, which has no markup. */
export function asPlainText(message: string): string {
  return withoutTags(withoutBackticks(message));
}

/**
 * Escapes text for chats. Slack turns angle brackets into mentions and links;
 * compatible chats also interpret `@all` and Markdown.
 */
export function asChatText(text: string): string {
  return asHtmlText(text).replace(/[@`]|\](?=[([:])/g, `$&${ZERO_WIDTH_SPACE}`);
}

/** Escapes text for HTML content, on one line. */
export function asHtmlText(text: string): string {
  return text
    .replace(/&/g, '&amp;')
    .replace(/</g, '&lt;')
    .replace(/>/g, '&gt;')
    .replace(/\s+/g, ' ');
}

/**
 * Neutralizes what an Adaptive Card interprets even in plain text: `<at>`
 * mentions, and functions such as `{{DATE(…)}}`.
 */
export function asCardText(text: string): string {
  return withoutTags(text)
    .replace(/\{(?=\{)/g, `{${ZERO_WIDTH_SPACE}`)
    .replace(/\s+/g, ' ');
}
