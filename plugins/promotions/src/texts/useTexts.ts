import {
  TranslationRef,
  useTranslationRef,
} from '@backstage/frontend-plugin-api';
import { promotionsTranslationRef } from '../translation';

type FlattenedMessages = typeof promotionsTranslationRef.T;
/**
 * TypeScript instantiates the alias again for every key, and exceeds its limit.
 * It resolves an interface once.
 */
interface Messages extends FlattenedMessages {}
type Plural<K extends string> = `${K}_${'zero' | 'one' | 'other'}`;
type Singular<K> = K extends Plural<infer Stem> ? Stem : K;
type Key = Singular<keyof Messages>;

type NamesIn<Text> = Text extends `${string}{{${infer Name}}}${infer Rest}`
  ? Name | NamesIn<Rest>
  : never;

/** Placeholder names by message key. */
type Names = {
  [K in Key]: Messages extends Record<K, infer Text>
    ? NamesIn<Text>
    : NamesIn<Messages[Extract<Plural<K>, keyof Messages>]> | 'count';
};

type Values<Name extends string, Value> = [Name] extends [never]
  ? [values?: Record<string, never>]
  : [values: { [N in Name]: N extends 'count' ? number : Value }];

/**
 * Translation function. Replaces Backstage's `TranslationFunction`, which takes
 * minutes to type-check with this many messages.
 */
export interface Texts {
  <K extends Key>(key: K, ...values: Values<Names[K], string>): string;
  <K extends Key>(
    key: K,
    ...values: Values<Names[K], string | JSX.Element>
  ): JSX.Element;
}

/** Returns the plugin's translation function. */
export function useTexts(): Texts {
  // Without the cast, TypeScript would compute `TranslationFunction` anyway.
  const ref = promotionsTranslationRef as unknown as TranslationRef;
  return useTranslationRef(ref).t as unknown as Texts;
}
