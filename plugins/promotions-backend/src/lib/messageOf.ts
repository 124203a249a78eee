import { ExpressionError } from '@promotions/backstage-plugin-promotions-common/engine';

/** Characters of a message that are kept. */
const MAX_MESSAGE = 2_000;
/** Errors that are looked at, however many are wrapped in each other. */
const MAX_ERRORS = 10;

/** Causes that only say that somebody stopped waiting. */
const SAY_NOTHING: readonly unknown[] = ['AbortError', 'TimeoutError'];

type ErrorLike = Partial<
  Record<'message' | 'name' | 'code' | 'cause' | 'errors', unknown>
>;

/**
 * What people are told of anything that was thrown: its message, then those of
 * its causes that add something. Never a stack, nor credentials in an address.
 *
 * @param clean - takes out what else must not be shown, before anything is cut
 * off within it
 */
export function messageOf(
  error: unknown,
  clean: (text: string) => string = text => text,
): string {
  const told = tell(error, [], { seen: new Set(), told: [] });
  return shorten(withoutCredentials(clean(told || withoutMessage(error))));
}

/** Text as it is kept and shown. No database keeps a NUL character. */
export function shorten(message: string): string {
  const text = message.replaceAll('\0', '');
  return text.length > MAX_MESSAGE ? `${text.slice(0, MAX_MESSAGE)}…` : text;
}

interface Walk {
  seen: Set<unknown>;
  told: string[];
}

/** @param around - what was said by the errors that this one has caused */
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
    // It says in plain words what its cause says in those of a library.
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

/** What an error says itself, where nothing before it has said so. */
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

/** Of another realm, an error is no instance of this realm's class. */
function isErrorLike(error: unknown): error is ErrorLike {
  return (
    typeof error === 'object' &&
    error !== null &&
    typeof (error as ErrorLike).message === 'string'
  );
}

function withoutMessage(error: unknown): string {
  if (isErrorLike(error)) {
    return 'An error without a message was thrown.';
  }
  try {
    return `Something was thrown that is not an error: ${JSON.stringify(
      error,
    )}`;
  } catch {
    return 'Something was thrown that is not an error.';
  }
}

function withoutCredentials(text: string): string {
  return text.replace(/(https?:\/\/)[^\s/?#@]+@/gi, '$1***@');
}
