import { CST, Document, Lexer, LineCounter, Parser } from 'yaml';
import { charge, Work } from '../../lib/budget';
import { PieceComposer } from './pieces';

/** Maximum parser stack depth, far beyond any handwritten document. */
const MAX_STACK = 200;
/**
 * Maximum number of lexemes. Parsing cost depends on these more than on size.
 */
const MAX_LEXEMES = 250_000;
/** Maximum number of YAML documents per file. */
const MAX_DOCUMENTS = 50;

/** Lexemes that are parsed between two yields. */
const LEXEMES_PER_SLICE = 1_000;

/** Thrown when a file exceeds the parser limits. */
export class UnreadableYamlError extends Error {
  constructor(
    message: string,
    readonly offset: number,
  ) {
    super(message);
  }
}

/**
 * Parses a file into YAML documents, which carry their own syntax errors.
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
          `This file has more than ${MAX_DOCUMENTS} documents. Split it into several files.`,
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

/** The parser is iterative, but the composer that follows it recurses. */
function checkLimits({ stack, offset }: Parser, lexemes: number) {
  if (stack.length > MAX_STACK) {
    throw new UnreadableYamlError(
      'The document is nested too deeply. Reduce the nesting.',
      offset,
    );
  }
  if (lexemes > MAX_LEXEMES) {
    throw new UnreadableYamlError(
      'The document has too many tokens. Make it smaller.',
      offset,
    );
  }
}
