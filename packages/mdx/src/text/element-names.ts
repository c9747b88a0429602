/** The names of elements that a lesson's text can have. */

/** Elements whose attributes have readers of their own, which accept no computed values. */
export const readElsewhere = [
  "Slider",
  "Choice",
  "Toggle",
  "SeedStepper",
  "Editors",
  "Exercise",
  "Quiz",
  "Predict",
  "Drill",
] as const;

/** The elements that the site has for the text of a lesson. docs/lesson-syntax.md describes them. */
export const textElements = [
  ...(["Cite", "Term", "Claim", "Sidenote", "Misconception", "Question"] as const),
  ...(["Experiment", "Finding", "Outcome", "Takeaways", "Figure"] as const),
  ...readElsewhere,
] as const;
export type TextElement = (typeof textElements)[number];

export const allElements: readonly string[] = textElements;

/** Elements without content. */
export const selfClosing: readonly string[] = [
  "Cite",
  "Slider",
  "Choice",
  "Toggle",
  "SeedStepper",
  "Editors",
  "Drill",
];

/** The HTML for pictures, videos, sounds and frames. */
export const mediaElements: readonly string[] = "audio iframe img picture source track video".split(" ");

const voids = "area base br col embed hr img input link meta source track wbr".split(" ");

/** HTML for text, tables and forms. Drawings in `<svg>` have many more names. */
const html = new Set([
  ...voids,
  ..."a abbr address article aside audio b bdi bdo blockquote button canvas caption cite code colgroup data dd".split(
    " ",
  ),
  ..."del details dfn div dl dt em fieldset figcaption figure footer form h1 h2 h3 h4 h5 h6 header hgroup i".split(
    " ",
  ),
  ..."iframe ins kbd label legend li main map mark math menu meter nav ol optgroup option output p picture pre".split(
    " ",
  ),
  ..."progress q rp rt ruby s samp script section select small span strong style sub summary sup svg table tbody".split(
    " ",
  ),
  ..."td template textarea tfoot th thead time tr u ul var video".split(" "),
  ..."big center font strike tt".split(" "), // obsolete, but GitHub shows them
]);

const blocks = new Set(
  "address article aside blockquote details div dl fieldset figure footer form h1 h2 h3 h4 h5 h6 header hr main nav ol p pre section table ul".split(
    " ",
  ),
);

/** Whether it is an element of HTML that cannot be in a paragraph. */
export const isBlock = (name: string): boolean => blocks.has(name);

/** Whether HTML has an element with this name. */
export const isHtmlElement = (name: string): boolean => html.has(name);

/** Whether it is an element of HTML that cannot have content. */
export const isVoid = (name: string): boolean => voids.includes(name.toLowerCase());
