import type { Mistake } from "./mistake.ts";

export const markdown: readonly Mistake[] = [
  {
    name: "a heading without a space",
    broken: "##Clocks\n\nText.",
    fixed: "## Clocks\n\nText.",
    message:
      "7:1 there is no space after the number sign, so this is not a heading — Write `## Heading`, or `\\#` for the character.",
  },
  {
    name: "an empty heading",
    broken: "##\n\nText.",
    fixed: "## Clocks\n\nText.",
    message: "7:1 this heading is empty — Write its text after the number signs.",
  },
  {
    name: "a rule directly below a paragraph",
    broken: "Clocks lie.\n---\nMore.",
    fixed: "Clocks lie.\n\n---\n\nMore.",
    message:
      "7:1 the line `---` makes a heading of the text before it — Put a blank line between them. For a heading, write `## `.",
  },
  {
    name: "bold text with a space inside",
    broken: "It is **very ** fast.",
    fixed: "It is **very** fast.",
    message:
      "7:7 these characters stay in the text: they do not belong to a pair — Write `**bold**` or `*emphasized*`, without spaces inside the asterisks; or write `\\*`.",
  },
  {
    name: "bold text that is never closed",
    broken: "It is **very fast.",
    fixed: "It is **very** fast.",
    message:
      "7:7 these characters stay in the text: they do not belong to a pair — Write `**bold**` or `*emphasized*`, without spaces inside the asterisks; or write `\\*`.",
  },
  {
    name: "emphasized text with a space inside",
    broken: "It is *very * fast.",
    fixed: "It is *very* fast.",
    message:
      "7:7 these characters stay in the text: they do not belong to a pair — Write `**bold**` or `*emphasized*`, without spaces inside the asterisks; or write `\\*`.",
  },
  {
    name: "emphasized text without its end",
    broken: "It is *very fast.",
    fixed: "It is *very* fast.",
    message:
      "7:7 this asterisk stays in the text: it does not belong to a pair — Write `*emphasized*`, or `\\*` for the character.",
  },
  {
    name: "an asterisk too many",
    broken: "It is **very* fast.",
    fixed: "It is *very* fast.",
    message:
      "7:7 this asterisk stays in the text: it does not belong to a pair — Write `*emphasized*`, or `\\*` for the character.",
  },
  {
    name: "code without its end",
    broken: "Call `send for each.",
    fixed: "Call `send` for each.",
    message:
      "7:6 this backtick stays in the text: it does not belong to a pair — Write a second one after the code, or `\\`` for the character.",
  },
  {
    name: "a formula without its end",
    broken: "It needs $n > 3f nodes.",
    fixed: "It needs $n > 3f$ nodes.",
    message:
      "7:10 this dollar sign does not belong to a formula — Write a formula between two of them, `$n > 3f$`, or `\\$` for the character.",
  },
  {
    name: "a formula without its beginning",
    broken: "It needs n > 3f$ nodes.",
    fixed: "It needs $n > 3f$ nodes.",
    message:
      "7:16 this dollar sign does not belong to a formula — Write a formula between two of them, `$n > 3f$`, or `\\$` for the character.",
  },
  {
    name: "a tag without its beginning",
    broken: 'Slider name="delta" label="Delay" min={1} max={9} value={5} />',
    fixed: '<Slider name="delta" label="Delay" min={1} max={9} value={5} />',
    message: "7:61 this is the end of a tag that does not begin — Write `<` before its name.",
  },
  {
    name: "struck text with a space inside",
    broken: "It is ~~very ~~ fast.",
    fixed: "It is ~~very~~ fast.",
    message:
      "7:7 these characters stay in the text: they do not belong to a pair — Write `~~text~~`, without spaces inside.",
  },
  {
    name: "a product with asterisks",
    broken: "It sends 2*n*3 messages.",
    fixed: "It sends 2\\*n\\*3 messages.",
    message:
      "7:11 Markdown reads the text between these asterisks as emphasized — Put the expression in backticks, write it as a formula, or write `\\*`.",
  },
  {
    name: "a table without its second line",
    broken: "| a | b |\n| c | d |",
    fixed: "| a | b |\n| - | - |\n| c | d |",
    message:
      "7:1 this is not a table — Write a second line `| --- | --- |` with as many columns as the first, and a blank line before the table.",
  },
  {
    name: "a table with too few columns in its second line",
    broken: "| a | b |\n| --- |\n| c | d |",
    fixed: "| a | b |\n| --- | --- |\n| c | d |",
    message:
      "7:1 this is not a table — Write a second line `| --- | --- |` with as many columns as the first, and a blank line before the table.",
  },
  {
    name: "a table directly below a paragraph",
    broken: "See:\n| a | b |\n| c | d |",
    fixed: "See:\n\n| a | b |\n| - | - |\n| c | d |",
    message:
      "7:1 this is not a table — Write a second line `| --- | --- |` with as many columns as the first, and a blank line before the table.",
  },
  {
    name: "a vertical line in a cell of a table",
    broken: "| a | b |\n| - | - |\n| c | d|e |",
    fixed: "| a | b |\n| - | - |\n| c | d\\|e |",
    message:
      "9:1 this row has 3 cells, but the table has 2 columns — Write `\\|` for the character inside a cell, or add a column to the first two lines.",
  },
  {
    name: "an index with tildes",
    broken: "Water is H~2~O.",
    fixed: "Water is $H_2O$.",
    message:
      "7:11 Markdown strikes the text between two tildes — Write `\\~` for a tilde, a formula such as `$H_2O$` for an index, or `~~text~~` if the text is struck.",
  },
  {
    name: "a list without spaces",
    broken: "-one\n-two",
    fixed: "- one\n- two",
    message: "7:1 this is not a list — Begin each line with `- `, a hyphen and a space.",
  },
  {
    name: "a list with bullets",
    broken: "• one\n• two",
    fixed: "- one\n- two",
    message: "7:1 this is not a list — Begin each line with `- `, a hyphen and a space.",
  },
  {
    name: "a numbered list without spaces",
    broken: "1.one\n2.two",
    fixed: "1. one\n2. two",
    message: "7:1 this is not a list — Write a space after each number: `1. first`.",
  },
  {
    name: "a year at the beginning of a paragraph",
    broken: "1985. That was the year.",
    fixed: "1985\\. That was the year.",
    message: "7:1 Markdown reads `1985.` as the number of an item in a list — Write `1985\\.`.",
  },
  {
    name: "a footnote without its text",
    broken: "Clocks lie.[^1]",
    fixed: "Clocks lie.[^1]\n\n[^1]: Often.",
    message:
      "7:12 this footnote has no text — Write `[^name]: ...` in a paragraph of its own, or use `<Sidenote>`.",
  },
  {
    name: "a box of GitHub",
    broken: "> [!INFO]\n> Mind this.",
    fixed: "> [!NOTE]\n> Mind this.",
    message:
      "7:3 this does not begin a box — Begin a quotation with `> [!NOTE]`. The other kinds are TIP, IMPORTANT, WARNING, CAUTION, DEFINITION, THEOREM, LEMMA, PROPOSITION, COROLLARY and PROOF.",
  },
  {
    name: "a box with colons",
    broken: ":::note\nMind this.\n:::",
    fixed: "<Sidenote>Mind this.</Sidenote>",
    message:
      "7:1 Markdown has no boxes of this kind — Write `> [!NOTE]`, `<Sidenote>`, `<Question>` or `<Misconception>`.",
  },
  {
    name: "marked text",
    broken: "It is ==very== fast.",
    fixed: "It is <mark>very</mark> fast.",
    message: "7:7 Markdown cannot mark text in this way — Write `<mark>text</mark>`.",
  },
  {
    name: "indented code",
    broken: "Run:\n\n    const a = 1;",
    fixed: "Run:\n\n```\nconst a = 1;\n```",
    message:
      "9:5 code needs a fence: spaces before it do not suffice — Write a line ``` before the code and after it; or remove the spaces before the text.",
  },
  {
    name: "code on one line",
    broken: "```const a = 1;```",
    fixed: "```\nconst a = 1;\n```",
    message:
      "7:1 a block of code cannot be on one line — Write the code on lines of its own, between two lines that begin with three backticks.",
  },
  {
    name: "code between other quotes",
    broken: "'''\nconst a = 1;\n'''",
    fixed: "```\nconst a = 1;\n```",
    message: "7:1 these characters do not begin a block of code — Write three backticks: ```` ``` ````.",
  },
  {
    name: "prices",
    broken: "One node costs $5 a day, two cost $ten a day.",
    fixed: "One node costs \\$5 a day, two cost \\$ten a day.",
    message:
      "7:35 this dollar sign does not belong to a formula — Write a formula between two of them, `$n > 3f$`, or `\\$` for the character.",
  },
  {
    name: "names of the shell",
    broken: "Set $HOME and $PATH first.",
    fixed: "Set `$HOME` and `$PATH` first.",
    message:
      "7:5 Markdown reads the text between two dollar signs as a formula — Write `\\$` for a dollar sign. In a formula, no space comes before the last one.",
  },
  {
    name: "a formula with an unknown command",
    broken: "It is $\\fraq{1}{2}$.",
    fixed: "It is $\\frac{1}{2}$.",
    message:
      "7:8 KaTeX cannot typeset this formula: Undefined control sequence: \\fraq — Correct it. If the dollar sign does not begin a formula, write `\\$`.",
  },
  {
    name: "a formula with an open brace",
    broken: "It is $\\frac{1}{2$.",
    fixed: "It is $\\frac{1}{2}$.",
    message:
      "7:18 KaTeX cannot typeset this formula: Unexpected end of input in a macro argument, expected '}' — Correct it. If the dollar sign does not begin a formula, write `\\$`.",
  },
  {
    name: "a no-break space in a formula",
    broken: "It is $n >\u00A03f$.",
    fixed: "It is $n > 3f$.",
    message: "7:11 a formula cannot contain the character ` ` (U+00A0) — Write a normal space.",
  },
  {
    name: "a word with an accent in a formula",
    broken: "It is $n_\\text{a}é$.",
    fixed: "It is $n_\\text{a}$.",
    message:
      "7:18 a formula cannot contain the character `é` (U+00E9) — Write its command, such as `\\times`, or `\\text{...}` for words.",
  },
  {
    name: "a long formula that is never closed",
    broken: "$$\nn > 3f",
    fixed: "$$\nn > 3f\n$$",
    message:
      "7:1 this formula is never closed — Write `$$` on a line of its own before the formula and after it.",
  },
];
