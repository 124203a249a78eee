import { ExpressionError } from '@promotions/backstage-plugin-promotions-common/internal';

const MAX_MESSAGE_LENGTH = 2_000;
/** Maximum number of nested errors to inspect. */
const MAX_ERRORS = 10;

/** Causes that add no information. */
const UNINFORMATIVE_CAUSES: readonly unknown[] = ['AbortError', 'TimeoutError'];

type ErrorLike = Partial<
  Record<'message' | 'name' | 'code' | 'cause' | 'errors', unknown>
>;

/**
 * Returns a user-facing message for any thrown value, including causes that add
 * information. Omits stacks and URL credentials.
 *
 * @param clean - masks other sensitive text before truncation
 */
export function messageOf(
  error: unknown,
  clean: (text: string) => string = text => text,
): string {
  const messages = describeError(error, [], { seen: new Set(), messages: [] });
  return shorten(withoutCredentials(clean(messages || fallbackMessage(error))));
}

/** Truncates a message and removes NUL characters, which databases reject. */
export function shorten(message: string): string {
  const text = message.replaceAll('\0', '');
  return text.length > MAX_MESSAGE_LENGTH
    ? `${text.slice(0, MAX_MESSAGE_LENGTH)}…`
    : text;
}

interface Walk {
  seen: Set<unknown>;
  messages: string[];
}

/** @param outer - messages of the errors that wrap this one */
function describeError(
  error: unknown,
  outer: readonly string[],
  walk: Walk,
): string {
  if (typeof error === 'string') {
    return newMessage({ message: error }, outer, walk);
  }
  if (
    !isErrorLike(error) ||
    walk.seen.has(error) ||
    walk.seen.size >= MAX_ERRORS
  ) {
    return '';
  }
  walk.seen.add(error);
  const own = newMessage(error, outer, walk);
  if (error instanceof ExpressionError) {
    // Its cause only repeats the message in a library's terms.
    return own;
  }
  const { cause, code, errors } = error;
  const inner = [cause, ...(Array.isArray(errors) ? errors : [])]
    .slice(0, MAX_ERRORS)
    .map(each => describeError(each, [...outer, own], walk))
    .filter(text => text !== '')
    .join('; ');
  if (own === '' && inner === '') {
    return error.message === '' ? newMessage({ message: code }, [], walk) : '';
  }
  if (own === '' || inner === '') {
    return own || inner;
  }
  return /[.!?]$/.test(own) ? `${own} Cause: ${inner}` : `${own}: ${inner}`;
}

/** Returns the error's own message, unless an earlier one already covers it. */
function newMessage(
  { message, name, code }: ErrorLike,
  outer: readonly string[],
  { messages }: Walk,
): string {
  const text = typeof message === 'string' ? message.trim() : '';
  const isRedundant =
    messages.some(earlier => earlier.includes(text)) ||
    (typeof code === 'string' &&
      outer.some(earlier => earlier.includes(code))) ||
    (outer.length > 0 && UNINFORMATIVE_CAUSES.includes(name));
  if (text === '' || isRedundant) {
    return '';
  }
  messages.push(text);
  return text;
}

/** Avoids `instanceof`, which fails for errors from another realm. */
function isErrorLike(error: unknown): error is ErrorLike {
  return (
    typeof error === 'object' &&
    error !== null &&
    typeof (error as ErrorLike).message === 'string'
  );
}

function fallbackMessage(error: unknown): string {
  if (isErrorLike(error)) {
    return 'Unknown error without a message.';
  }
  try {
    return `A non-error value was thrown: ${JSON.stringify(error)}`;
  } catch {
    return 'A non-error value was thrown.';
  }
}

function withoutCredentials(text: string): string {
  return text.replace(/(https?:\/\/)[^\s/?#@]+@/gi, '$1***@');
}
