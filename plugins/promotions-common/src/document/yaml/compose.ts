import { CST, Document, Lexer, LineCounter, Parser } from 'yaml';
import { charge, Work } from '../../support/budget';
import { PieceComposer } from './pieces';

/** Depth at which nesting is no longer something that a person wrote. */
const MAX_STACK = 200;
/** Words, spaces, line ends and signs of a text; they cost more than its size. */
const MAX_LEXEMES = 250_000;
/** YAML documents in one text. */
const MAX_DOCUMENTS = 50;

/** Lexemes that are parsed between two yields. */
const LEXEMES_PER_SLICE = 1_000;

/** A text that would take too much to read. */
export class UnreadableYamlError extends Error {
  constructor(message: string, readonly offset: number) {
    super(message);
  }
}

/**
 * The YAML documents of a text, with their syntax errors in them.
 *
 * @throws UnreadableYamlError
 */
export function* composeDocuments(
  text: string,
  lines: LineCounter,
): Work<Document.Parsed[]> {
  const composer = new PieceComposer(text.length);
  const documents: Document.Parsed[] = [];
  const add = (composed: Document.Parsed[]) => {
    for (const document of composed) {
      if (documents.length >= MAX_DOCUMENTS) {
        throw new UnreadableYamlError(
          `There are more than ${MAX_DOCUMENTS} documents in this file. Split them into several files.`,
          document.range[0],
        );
      }
      documents.push(document);
    }
  };
  function* compose(tokens: Iterable<CST.Token>): Work {
    for (const token of tokens) {
      add(yield* composer.next(token));
    }
  }
  const parser = new Parser(lines.addNewLine);
  lines.addNewLine(0);
  let lexemes = 0;
  for (const lexeme of new Lexer().lex(text)) {
    charge(1);
    yield* compose(parser.next(lexeme));
    checkLimits(parser, ++lexemes);
    if (lexemes % LEXEMES_PER_SLICE === 0) {
      yield;
    }
  }
  yield* compose(parser.end());
  add(yield* composer.end());
  return documents;
}

/** The parser keeps a stack of its own, the composer after it recurses. */
function checkLimits({ stack, offset }: Parser, lexemes: number) {
  if (stack.length > MAX_STACK) {
    throw new UnreadableYamlError(
      'This is nested too deeply. Make it flatter.',
      offset,
    );
  }
  if (lexemes > MAX_LEXEMES) {
    throw new UnreadableYamlError(
      'The document has too many parts to be read. Make it smaller.',
      offset,
    );
  }
}
