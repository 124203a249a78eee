import {
  createTranslationRef,
  TranslationRef,
} from '@backstage/frontend-plugin-api';

interface Nested {
  [key: string]: string | Nested;
}

/** The union of all messages, each with its dotted key. */
type Entries<T, Prefix extends string = ''> = {
  [K in keyof T & string]: T[K] extends string
    ? { key: `${Prefix}${K}`; text: T[K] }
    : Entries<T[K], `${Prefix}${K}.`>;
}[keyof T & string];

/** A conditional type, so that declarations list the messages. */
type Flattened<T> = [Entries<T>] extends [
  infer All extends { key: string; text: string },
]
  ? { readonly [Entry in All as Entry['key']]: Entry['text'] }
  : never;

/**
 * `createTranslationRef` with the same result type. Backstage computes it from
 * an intersection, which takes minutes to type-check with this many messages.
 */
export const createTextsRef = createTranslationRef as unknown as <
  Id extends string,
  const Messages extends Nested,
>(options: {
  id: Id;
  messages: Messages;
}) => TranslationRef<Id, Flattened<Messages>>;
