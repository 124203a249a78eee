import { ExpressionError } from '@promotions/backstage-plugin-promotions-common/engine';

const MAX_MESSAGE = 2_000;
/** Maximum number of nested errors to inspect. */
const MAX_ERRORS = 10;

/** Causes that add no information. */
const SAY_NOTHING: readonly unknown[] = ['AbortError', 'TimeoutError'];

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
  const told = tell(error, [], { seen: new Set(), told: [] });
  return shorten(withoutCredentials(clean(told || withoutMessage(error))));
}

/** Truncates a message and removes NUL characters, which databases reject. */
export function shorten(message: string): string {
  const text = message.replaceAll('\0', '');
  return text.length > MAX_MESSAGE ? `${text.slice(0, MAX_MESSAGE)}…` : text;
}

interface Walk {
  seen: Set<unknown>;
  told: string[];
}

/** @param outer - messages of the errors that wrap this one */
function tell(error: unknown, around: readonly string[], walk: Walk): string {
  if (typeof error === 'string') {
    return addition({ message: error }, around, walk);
  }
  if (
    !isErrorLike(error) ||
    walk.seen.has(error) ||
    walk.seen.size >= MAX_ERRORS
  ) {
    return '';
  }
  walk.seen.add(error);
  const own = addition(error, around, walk);
  if (error instanceof ExpressionError) {
    // Its cause only repeats the message in a library's terms.
    return own;
  }
  const { cause, code, errors } = error;
  const inner = [cause, ...(Array.isArray(errors) ? errors : [])]
    .slice(0, MAX_ERRORS)
    .map(each => tell(each, [...around, own], walk))
    .filter(text => text !== '')
    .join('; ');
  if (own === '' && inner === '') {
    return error.message === '' ? addition({ message: code }, [], walk) : '';
  }
  if (own === '' || inner === '') {
    return own || inner;
  }
  return /[.!?]$/.test(own) ? `${own} Cause: ${inner}` : `${own}: ${inner}`;
}

/** Returns the error's own message, unless an earlier one already covers it. */
function addition(
  { message, name, code }: ErrorLike,
  around: readonly string[],
  { told }: Walk,
): string {
  const text = typeof message === 'string' ? message.trim() : '';
  const isKnown =
    told.some(said => said.includes(text)) ||
    (typeof code === 'string' && around.some(said => said.includes(code))) ||
    (around.length > 0 && SAY_NOTHING.includes(name));
  if (text === '' || isKnown) {
    return '';
  }
  told.push(text);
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

function withoutMessage(error: unknown): string {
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
