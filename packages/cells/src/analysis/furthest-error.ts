/**
 * Finds the place of a syntax error, by reading the code again after the ordinary parser has failed. That parser may blame
 * a line far from the mistake, in two ways:
 *
 * - After a mistake inside `f<A, B>(...)`, it goes back and reads `<` as a comparison, which then fails at the comma.
 * - It accepts `name: Type` in every list until the list ends, so a list without its bracket swallows the next properties.
 */
import { type Options, type Parser, tokTypes, type TokenType } from "acorn";

/** `raisedAt` is the offset up to which the parser had read. */
type ParseError = SyntaxError & { readonly raisedAt: number };
type Guess = { readonly error: ParseError | null };

/** The parts of acorn and its plugin for TypeScript that have no published types. */
type Internals = new (
  options: Options,
  source: string,
) => {
  readonly input: string;
  readonly type: TokenType;
  readonly lastTokStart: number;
  parse(): unknown;
  unexpected(): never;
  /** Tries one reading of the code, and goes back if that fails. */
  tryParse(read: unknown): Guess;
  parseExprList(...given: unknown[]): unknown;
  parseParenAndDistinguishExpression(...given: unknown[]): unknown;
  /** Reads the type after an item of a list. */
  parseParenItem(...given: unknown[]): unknown;
};

/** The error of the reading that gets furthest, which is the one that the author meant. Null if there is no error. */
export function findFurthestError(parser: typeof Parser, source: string, options: Options): unknown {
  let furthest: ParseError | null = null;
  const note = (error: ParseError | null) => {
    if (error !== null && error.raisedAt >= (furthest?.raisedAt ?? 0)) furthest = error;
  };
  let mayBeParameters = true;
  function readList(isOfParameters: boolean, read: () => unknown) {
    const outer = mayBeParameters;
    mayBeParameters = isOfParameters;
    try {
      return read();
    } finally {
      mayBeParameters = outer;
    }
  }

  class Careful extends (parser as unknown as Internals) {
    override tryParse(read: unknown): Guess {
      const guess = super.tryParse(read);
      note(guess.error);
      return guess;
    }

    override parseExprList(...given: unknown[]): unknown {
      const isAfterAsync = this.input.slice(0, this.lastTokStart).trimEnd().endsWith("async");
      return readList(isAfterAsync, () => super.parseExprList(...given));
    }

    override parseParenAndDistinguishExpression(...given: unknown[]): unknown {
      return readList(true, () => super.parseParenAndDistinguishExpression(...given));
    }

    override parseParenItem(...given: unknown[]): unknown {
      if (!mayBeParameters && this.type === tokTypes.colon) this.unexpected();
      return super.parseParenItem(...given);
    }
  }

  try {
    new Careful(options, source).parse();
    return null;
  } catch (error) {
    if (!(error instanceof SyntaxError)) return error;
    note(error as ParseError);
    return furthest;
  }
}
