import { Document, isMap, isScalar, isSeq, Scalar, YAMLMap } from 'yaml';
import { charge } from '../../lib/budget';
import {
  INVISIBLE_CHARACTER,
  INVISIBLE_IN_SYNTAX,
  quoted,
  invisibleCharacterMessage,
  trimmed,
} from '../../lib/characters';
import { offsetOf } from './nodes';

/** Valid YAML that does not mean what its author intended. */
export interface Misreading {
  offset: number;
  message: string;
}

const TYPOGRAPHIC = /[‘’‚“”„«»‹›]/;
/**
 * Does not match text with further quotes inside, which contains a quotation.
 */
const IN_TYPOGRAPHIC = /^[‘’‚“”„«»‹›][^‘’‚“”„«»‹›]*[‘’‚“”„«»‹›]?$/;

/**
 * Finds valid YAML that is certainly a mistake: text cut off by a comma inside
 * braces, typographic quotes, and invisible characters.
 */
export function findMisreadings(
  document: Document.Parsed,
  text: string,
): Misreading[] {
  const found = new Map<number, string>();
  const addFinding = (node: unknown, message: string | undefined) => {
    const offset = offsetOf(node) ?? 0;
    if (message !== undefined && !found.has(offset)) {
      found.set(offset, message);
    }
  };
  const hasSuspectCharacters =
    INVISIBLE_CHARACTER.test(text) || TYPOGRAPHIC.test(text);
  const walk = (node: unknown, isKey: boolean) => {
    if (isMap(node)) {
      if (node.flow) {
        addFinding(node, templateError(node, text));
        findCutTexts(node, text).forEach(cut =>
          addFinding(cut.value, cut.message),
        );
      }
      node.items.forEach(pair => {
        walk(pair.key, true);
        walk(pair.value, false);
      });
    } else if (isSeq(node)) {
      node.items.forEach(item => walk(item, false));
    } else if (isScalar(node)) {
      addFinding(node, blockScalarError(node, text));
      if (hasSuspectCharacters) {
        addFinding(node, characterError(node, isKey, text));
      }
    }
  };
  walk(document.contents, false);
  return Array.from(found, ([offset, message]) => ({ offset, message }));
}

/** `{{ name }}` parses as a nested map. */
function templateError(map: YAMLMap, text: string): string | undefined {
  const [start, end] = map.range ?? [0, 0];
  return isMap(map.items[0]?.key)
    ? `Text that starts with \`{{\` must be in quotes. Use \`${quoted(
        text.slice(start, end),
      )}\`.`
    : undefined;
}

/** `>2` parses as an empty block scalar with an indentation of two. */
function blockScalarError(node: Scalar, text: string): string | undefined {
  const isBlock =
    node.type === Scalar.BLOCK_FOLDED || node.type === Scalar.BLOCK_LITERAL;
  const [written, sign] = isBlock
    ? (/^([>|])[-+]?\d+[-+]?/.exec(
        text.slice(offsetOf(node), node.range?.[2]),
      ) ?? [])
    : [];
  return written && node.value === ''
    ? `Text that starts with \`${sign}\` must be in quotes. Use \`${quoted(
        written,
      )}\`.`
    : undefined;
}

function characterError(
  node: Scalar,
  isKey: boolean,
  text: string,
): string | undefined {
  const { type, value } = node;
  if (type !== Scalar.PLAIN || typeof value !== 'string') {
    return undefined;
  }
  const isInSyntax = () =>
    isKey
      ? trimmed(value) !== value || INVISIBLE_IN_SYNTAX.test(value)
      : isKeyOfItsLine(node, text);
  if (INVISIBLE_CHARACTER.test(value) && isInSyntax()) {
    return invisibleCharacterMessage(value);
  }
  return IN_TYPOGRAPHIC.test(value)
    ? `YAML treats typographic quotes as part of the text. Use straight quotes: \`${quoted(
        withoutTypographic(value),
      )}\`. To keep them, use \`${quoted(value)}\`.`
    : undefined;
}

/** Finds text that a comma has split, leaving keys without a colon. */
function findCutTexts(
  map: YAMLMap,
  text: string,
): Array<{ value: Scalar; message: string }> {
  const cut = new Map<Scalar, number>();
  let value: unknown;
  for (const pair of map.items) {
    const end = isScalar(pair.key) ? pair.key.range?.[1] : undefined;
    if (pair.value !== null || end === undefined) {
      value = pair.value;
    } else if (isScalar(value) && value.type === Scalar.PLAIN && value.source) {
      cut.set(value, end);
    }
  }
  return [...cut].map(([start, end]) => ({
    value: start,
    message: `Inside \`{ }\`, a comma ends the text. Put it in quotes: \`${quoted(
      text.slice(offsetOf(start), end),
    )}\`.`,
  }));
}

function withoutTypographic(text: string): string {
  return text.replace(/^[‘’‚“”„«»‹›]|[‘’‚“”„«»‹›]$/g, '').trim();
}

/** Whether the node starts its line, like a key. */
function isKeyOfItsLine(node: Scalar, text: string): boolean {
  const offset = offsetOf(node) ?? 0;
  const before = text.slice(text.lastIndexOf('\n', offset - 1) + 1, offset);
  charge(before.length / 500);
  return (
    /^\s*(?:- +)*$/.test(before) && INVISIBLE_IN_SYNTAX.test(String(node.value))
  );
}
