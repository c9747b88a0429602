// @ts-check
/** Finds texts that the compiler has inferred as types. Rewording one of them would change the API. */

const stringLiteral = /"(?:[^"\\]|\\.)*"/g;

/** The names of properties and attacks also consist of words, but they have no final stop, placeholder or line break. */
const prose = /\w[.!?]\s*"$|\w\.\s+[A-Z]|\{\w+\}|\\n/;

/**
 * A problem for each declaration that contains a sentence or an area of the catalog.
 * @param {string} report
 */
export const publishedSentences = (report) =>
  report.split(/\n(?=[a-z])/).flatMap((declaration) => {
    const name = /[\w/-]+\.[\w$]+/.exec(declaration)?.[0];
    if (/^ +(?:readonly )?english: \{/m.test(declaration))
      return [`${name} makes the keys of messages public. Use a type without them, such as UntypedWording.`];
    const sentence = declaration.match(stringLiteral)?.find((text) => prose.test(text));
    return sentence
      ? [`${name} has the text ${sentence.slice(0, 60)} in its type. Give it the type string.`]
      : [];
  });
