/** The commands of LaTeX that KaTeX lacks. */

const label = /\\label\{([^{}]*)\}/g;

export const labelsIn = (formula: string): string[] => [...formula.matchAll(label)].map(([, name]) => name!);

/** Numbers the equations that have labels, and lets a macro be defined again. */
export function forKatex(formula: string, labels: readonly string[]): string {
  const numberOf = (name: string) => labels.indexOf(name) + 1;
  return formula
    .replace(/\\(?:re)?newcommand\s*(\{\\[a-z]+\}|\\[a-z]+)/gi, "\\providecommand$1{}\\renewcommand$1")
    .replace(/\\DeclareMathOperator(\*?)\{(\\[a-z]+)\}(\{[^{}]*\})/gi, "\\def$2{\\operatorname$1$3}")
    .replace(/\\begin\{eqnarray\*?\}[^]*/, (rest) =>
      rest.replace(/&([^&\n]{1,12})&/g, "&$1 ").replaceAll("{eqnarray", "{align"),
    )
    .replace(/\\mbox\b/g, "\\text")
    .replace(/\{(align|equation|gather)\}/g, labels.length > 0 ? "{$1*}" : "$&")
    .replace(label, (_, name: string) => `\\tag{${numberOf(name)}}`)
    .replace(/\\(eq)?ref\{([^{}]*)\}/g, (whole, eq: string | undefined, name: string) =>
      numberOf(name) === 0 ? whole : eq ? `(${numberOf(name)})` : `{${numberOf(name)}}`,
    );
}
