import { stringifyExactJson } from '../lib/exactJson';
import { renderTemplate } from './template';
import { parseTemplate } from './templateText';
import { AuthoredText, TemplateScope } from './AuthoredText';

/**
 * How a forge renders a text. `plain` is for titles and statuses, which have no
 * escape sequences but in which references are still resolved.
 */
export type ForgeTextFormat = 'markdown' | 'plain';

/**
 * A zero-width space. Forges find references and URLs after they have rendered
 * Markdown, so a backslash does not prevent them.
 */
const BREAK = '\u200b';

/** Each pattern matches up to the position at which the break goes. */
const TRIGGERS = new RegExp(
  [
    /@(?! |(?<=\w@)sha256:)/, // Mentions and email addresses, but no digests.
    /[#!$%~&](?=[\p{L}\p{N}_"#]|$)/u, // Issues, merge requests, labels, epics.
    /\bgh-(?=\d)/,
    /:(?=\/\/)|\bwww(?=\.)/, // Autolinks.
    /<(?! )|\[|\](?=[([:])/, // HTML, links, and `[vulnerability:1]`.
    // GitLab also closes the issues of external trackers, as in `Fixes ABC-1`.
    /\b(?:clo|fi|re|im)(?=(?:s|x|solv|plement)[a-z]{0,3}:? (?:issues? )?\w+-\d)/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'giu',
);

/** Quick actions, headings, lists and rules, should the value start a line. */
const BLOCK_START = /^(?= ?(?:[/#=+-]|\d+[.)](?: |$)))/;

const INLINE_MARKUP = /[\\`*[\]|~$]|(?<![a-z\d])_|_(?![a-z\d])/gi;

/** Unlike backslashes, entities also work inside HTML blocks. */
const ENTITIES: Record<string, string> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
};

/**
 * Escapes a value as one line that GitHub and GitLab show literally: without
 * mentions, references, links, quick actions or markup. Ordinary versions and
 * names are not changed.
 */
export function escapeForgeText(text: string, format: ForgeTextFormat): string {
  const line = text
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .replace(TRIGGERS, `$&${BREAK}`);
  return format === 'plain'
    ? line
    : line
        .replace(BLOCK_START, BREAK)
        .replace(INLINE_MARKUP, '\\$&')
        .replace(/[&<>]/g, character => ENTITIES[character]);
}

/**
 * Renders a template, keeping the markup that the document's author wrote and
 * escaping all other values. A value inside a URL is percent-encoded instead, so
 * that the link works and the value cannot terminate it.
 *
 * @param scopes - other places where the author wrote text, outermost first
 * @throws ExpressionError
 */
export function renderForgeText(
  template: string,
  variables: Record<string, unknown>,
  format: ForgeTextFormat,
  scopes: TemplateScope[] = [],
): string {
  const authored = new AuthoredText();
  for (const scope of scopes) {
    authored.add(scope, (text, known) => render(text, known, format, authored));
  }
  return render(template, variables, format, authored);
}

function render(
  template: string,
  variables: Record<string, unknown>,
  format: ForgeTextFormat,
  authored: AuthoredText,
): string {
  let rendered = '';
  let inUrl = false;
  for (const part of parseTemplate(template)) {
    if (part.kind === 'text') {
      rendered += part.text;
      inUrl = endsInUrl(part.text, inUrl);
      continue;
    }
    const value = renderTemplate(`\${{ ${part.source} }}`, variables);
    const text = typeof value === 'string' ? value : stringifyExactJson(value);
    const markup: string | undefined = inUrl
      ? undefined
      : authored.markupOf(part.source, text);
    if (markup === undefined) {
      rendered += inUrl ? encodeUrlPart(text) : escapeForgeText(text, format);
    } else {
      rendered += format === 'plain' ? markup.replace(/\s+/g, ' ') : markup;
      inUrl = endsInUrl(markup, false);
    }
  }
  return rendered;
}

function endsInUrl(text: string, startsInUrl: boolean): boolean {
  const words = text.split(/[\s)>"'`|]/);
  const last = words[words.length - 1].split(/\](?!\()/);
  return (
    /\]\(|https?:\/\//.test(last[last.length - 1]) ||
    (startsInUrl && words.length === 1 && last.length === 1)
  );
}

function encodeUrlPart(text: string): string {
  // With the flag `u`, the first pattern matches only unpaired surrogates.
  return text
    .replace(/[\ud800-\udfff]/gu, '\ufffd')
    .replace(/[^\w.:/?=&#%+-]/gu, character =>
      /[!'()*~]/.test(character)
        ? `%${character.charCodeAt(0).toString(16).toUpperCase()}`
        : encodeURIComponent(character),
    );
}
