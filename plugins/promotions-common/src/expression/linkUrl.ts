import { evaluator } from './evaluate';
import { ExpressionError } from './ExpressionError';
import { parseTemplate } from './templateText';
import { variablesOf } from './uses';

/** Links are evaluated for every board, so they get less work than a step. */
const MAX_WORK = 2_000;
const MAX_URL_LENGTH = 2_000;

const WEB_ADDRESS = /^https?:\/\/[^\s/\\?#@]+([/?#]|$)/i;

/** Whether a URL is HTTP or HTTPS, and has a host without credentials. */
export function isWebAddress(url: string): boolean {
  return WEB_ADDRESS.test(url) && url.length <= MAX_URL_LENGTH;
}

/**
 * Renders the URL of a link.
 *
 * @throws ExpressionError
 */
export function renderLinkUrl(
  template: string,
  variables: Record<string, unknown>,
): string {
  const url = interpolate(template, evaluator(variables, {}, MAX_WORK));
  try {
    return new URL(url).href;
  } catch {
    throw new ExpressionError('The result is not a valid URL.');
  }
}

/**
 * Checks as much of a link's URL as is known without variables.
 *
 * @throws ExpressionError
 */
export function checkLinkUrl(template: string): void {
  const startsWithValue = parseTemplate(template)[0].kind === 'expression';
  const examples = startsWithValue ? ['https://example.com/'] : [];
  interpolate(template, () => examples.shift() ?? 'example');
}

/**
 * The document and the entity belong to the pipeline's owners, so their values
 * are inserted unchanged. A version comes from elsewhere, and may only fill in
 * a part of the path, query or fragment.
 */
function interpolate(
  template: string,
  evaluate: (expression: string) => unknown,
): string {
  let url = '';
  for (const part of parseTemplate(template)) {
    if (part.kind === 'text') {
      url += part.text;
    } else if (!variablesOf(part.source).has('freight')) {
      url += textOf(evaluate(part.source));
    } else if (WEB_ADDRESS.exec(url)?.[1]) {
      url += encodeComponent(textOf(evaluate(part.source)));
    } else {
      throw new ExpressionError(
        '`freight` can be used only after the host. Start the URL with `https://`, the host and a slash.',
      );
    }
  }
  if (!isWebAddress(url)) {
    throw new ExpressionError(
      `Expected an \`http\` or \`https\` URL without credentials, of at most ${MAX_URL_LENGTH} characters.`,
    );
  }
  return url;
}

function textOf(value: unknown): string {
  if (typeof value === 'object') {
    throw new ExpressionError('Expected text or a number in the URL.');
  }
  return String(value);
}

function encodeComponent(text: string): string {
  // Browsers resolve dot segments even if they are encoded.
  if (/^\.\.?$|\p{Surrogate}/u.test(text)) {
    throw new ExpressionError('A value of the version is not valid in a URL.');
  }
  return encodeURIComponent(text);
}
