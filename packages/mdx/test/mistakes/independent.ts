/** The passages of one lesson, each without and with a slip. Many refer to something that their slip damages. */

type Passage = {
  readonly name: string;
  readonly sound: string;
  readonly broken: string;
  readonly says: string;
};

/** In `text`, `«sound¦broken»` marks the slip. Both forms have the same number of lines. */
const passage = (name: string, text: string, says: string): Passage => ({
  name,
  sound: text.replace(/«([^¦]*)¦[^»]*»/g, "$1"),
  broken: text.replace(/«[^¦]*¦([^»]*)»/g, "$1"),
  says,
});

const options = "Which?\n\n- [x] a\n- [ ] b";

const head = [
  passage("a number sign in the title", "title: Time «¦#»1", "as a comment"),
  passage("a misspelled key", "«summary¦sumary»: Why clocks lie.", "unknown key `sumary`"),
  passage("a colon in an objective", "objectives:\n  - a«¦:» b", "must be text"),
  passage("a word in place of true", "draft: «false¦nein»", "true or false"),
  passage("a list without brackets", "needs: «[raft]¦raft»", "must be a list"),
  passage("a dash after the front matter", "«---¦—»", "is not closed"),
];

const body = [
  passage("a comparison", "It takes «\\¦»<20 ms.", "`<20`"),
  passage("a comparison in a heading", "## In «\\¦»<5 ms\n\nSee [above](#in-5-ms).", "`<5`"),
  passage("a type", "A Set«\\¦»<number> has them.", "`<number`"),
  passage("a set of names", "The nodes «\\¦»{B, C} wait.", "`B` is not defined"),
  passage("a set with dots", "Take «\\¦»{1, ..., n}.", "this is not code"),
  passage("an open brace", "«\\¦»{ begins a block.", "never closed"),
  passage("an HTML comment", "«{/*¦<!--» use <b> and {x y} «*/}¦-->» Text.", "no HTML comments"),
  passage("an address in brackets", "See «¦<»https://example.org«¦>».", "no addresses"),
  passage("a line break", "<Finding>\n\nOne<br« /¦»>two.\n\n</Finding>", "`<br>` is never closed"),
  passage(
    "an open element",
    '<Question ask="Why?">\n\n     So.\n\n«</Question>¦»',
    "`<Question>` is never closed",
  ),
  passage(
    "an end without its slash",
    "<Takeaways>\n\n- One.\n\n<«/¦»Takeaways>",
    "`<Takeaways>` is never closed",
  ),
  passage("an end without its bracket", '<Figure caption="A">\n\nB\n\n</Figure«>¦»', "does not end"),
  passage("a misspelled end", "A <Sidenote>note</«S¦s»idenote>.", "does not close"),
  passage(
    "an open quote",
    '<Misconception wrong="No«"¦»>\n\nSay "yes".\n\n</Misconception>',
    "no closing quote",
  ),
  passage("an unknown element", "<«Finding¦Note»>\n\nSo.\n\n</«Finding¦Note»>", "no element `Note`"),
  passage("an unknown attribute", 'See <Cite id="flp85" «at¦page»="3" />.', "no attribute `page`"),
  passage("typographic quotes", 'See <Cite id=«"flp85"¦“flp85”» />.', "typographic"),
  passage("an unknown command", "Wait for $\\«Delta¦Delat»$.", "KaTeX"),
  passage("an open formula", "Take $x_{i j}«$¦» here.", "dollar sign"),
  passage(
    "an open displayed formula",
    "$$\n\\frac{a b}{2}\n«$$¦»\n\nThen we have:\n\n$$\nb\n$$",
    "formula is never closed",
  ),
  passage("a wrong anchor", "## Drift\n\nSee [this](#«drift¦drfit»).", "no anchor `drfit`"),
  passage("a space in a link", "See [Raft]«¦ »(/lessons/raft/).", "not a link"),
  passage(
    "a quiz without a key",
    '<Quiz id="key">\n\nWhich?\n\n- [«x¦ »] a\n- [ ] b\n\n</Quiz>',
    "no option is right",
  ),
  passage(
    "a kind without quotes",
    '<Quiz id="sort" kind=«"order"¦order»>\n\nSort.\n\n1. a\n2. b\n\n</Quiz>',
    "no quotes",
  ),
  passage(
    "an open cell",
    `<Predict id="guess" cell="open">\n\n${options}\n\n</Predict>\n\n\`\`\`ts cell id=open\nconst open = { a: 1 <2 };\n«\`\`\`¦»\n\nIt gives {cells.open}.`,
    "code is never closed",
  ),
  passage(
    "a cell in JavaScript",
    "```«ts¦js» cell id=script\nconst script = 1;\n```\n\nSee [it](#cell-script).",
    "must be ts",
  ),
  passage("a short fence", "«`¦»``ts cell id=short\nif (1 <2) { f(); }\n```", "two backticks"),
  passage(
    "a number without braces",
    '<Slider name="delay" label="Delay" min=«{1}¦1» max={9} value={5} />\n\nIt is {inputs.delay}.',
    "`min` has no quotes",
  ),
  passage(
    "an exercise without a title",
    '<Exercise id="vote"« title="Vote"¦»>\n\nWrite it.\n\n</Exercise>\n\nSolve [it](#exercise-vote).',
    "has no title",
  ),
  passage("a sentence that begins with import", "«I¦i»mport many things first.", "begins with `import`"),
];

export const passages = [...head, ...body];

/** The whole lesson with these slips. */
export function lessonWithSlips(slips: readonly Passage[]): string {
  const write = (one: Passage) => (slips.includes(one) ? one.broken : one.sound);
  return `---\n${head.map(write).join("\n")}\n\n${body.map(write).join("\n\n")}\n`;
}
