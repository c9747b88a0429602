/** Macros, labels, theorems and media. */
import type { Mistake } from "./mistake.ts";

const theorem = "> [!THEOREM #flp]\n> No.\n\n";
const quiz = (ask: string) => `<Quiz id="q">\n\n${ask}\n\n- [x] Yes\n- [ ] No\n\n</Quiz>`;

export const notation: readonly Mistake[] = [
  {
    name: "a macro before its definition",
    broken: "$\\hb$ $\\newcommand{\\hb}{\\to}$",
    fixed: "$\\newcommand{\\hb}{\\to}$ $\\hb$",
    message:
      "7:2 KaTeX cannot typeset this formula: Undefined control sequence: \\hb — Correct it. If the dollar sign does not begin a formula, write `\\$`.",
  },
  {
    name: "a misspelled label",
    broken: "$$x \\label{quorum}$$\n\n$\\eqref{quorun}$",
    fixed: "$$x \\label{quorum}$$\n\n$\\eqref{quorum}$",
    message:
      "9:1 no equation has the label `quorun` — Did you mean `quorum`? Write `\\label{quorun}` in an equation of the lesson.",
  },
  {
    name: "a label that occurs twice",
    broken: "$$x \\label{a}$$\n\n$$y \\label{a}$$",
    fixed: "$$x \\label{a}$$\n\n$$y \\label{b}$$",
    message: "9:1 another equation has the label `a` — Give each one its own.",
  },
  {
    name: "a reference outside a formula",
    broken: "$$x \\label{a}$$\n\nSee \\eqref{a}.",
    fixed: "$$x \\label{a}$$\n\nSee $\\eqref{a}$.",
    message:
      "9:5 this command works only in a formula — Put it between dollar signs, as in `$\\eqref{name}$`.",
  },
  {
    name: "a reference to a missing theorem",
    broken: `${theorem}By [](#flq).`,
    fixed: `${theorem}By [](#flp).`,
    message:
      "10:4 no theorem or definition has the anchor `flq` — Did you mean `flp`? An anchor is in the brackets of its box: `> [!THEOREM #name]`.",
  },
  {
    name: "a theorem with the anchor of a heading",
    broken: `## FLP\n\n${theorem}`,
    fixed: `## The result\n\n${theorem}`,
    message: "9:1 the anchor `flp` is already taken — Choose another one: `[!THEOREM #my-name]`.",
  },
  {
    name: "a title in the brackets",
    broken: "> [!LEMMA Two quorums]\n> They meet.",
    fixed: "> [!LEMMA] Two quorums\n> They meet.",
    message:
      "7:1 `Two quorums` is not an anchor — Write `[!LEMMA #my-name]`, with a letter first and without spaces. A title follows the brackets.",
  },
  {
    name: "a theorem on one line",
    broken: "> [!LEMMA] Quorums meet.",
    fixed: "> [!LEMMA]\n> Quorums meet.",
    message:
      "7:1 this lemma has no text — Write it on the next lines, each after `>`. The first line is the title.",
  },
  {
    name: "a theorem in a question",
    broken: quiz(`${theorem}True?`),
    fixed: theorem + quiz("Is [](#flp) true?"),
    message:
      "9:1 a question cannot contain this box — Move it before the question, and refer to it with `[](#anchor)`.",
  },
  {
    name: "a picture in HTML in a question",
    broken: quiz('<img src="https://example.org/a.png" alt="A" />'),
    fixed: quiz("![A](https://example.org/a.png)"),
    message:
      "9:1 `img` cannot be inside a question — Write only Markdown, `<Cite>`, `<Term>` and `<Claim>` between the tags of a question.",
  },
  {
    name: "a picture with a style",
    broken: '<img src="https://example.org/a.png" alt="A" style={{ width: 300 }} />',
    fixed: '<img src="https://example.org/a.png" alt="A" width={300} />',
    message: '7:46 `img` cannot have `style` — Remove it. For the size, write `width="300"`.',
  },
  {
    name: "a frame without an address",
    broken: '<iframe srcDoc="Hello" />',
    fixed: '<iframe src="https://example.org/" />',
    message:
      '7:1 this `iframe` shows no file — Write `src="..."` in `<img>`, `<video>`, `<audio>` or `<iframe>`.',
  },
  {
    name: "a frame with a script as its address",
    broken: '<iframe src="javascript:go()" />',
    fixed: '<iframe src="https://example.org/" />',
    message:
      "7:1 a page cannot use an address with `javascript:` — Write `https://...`, or the path of a file in the course.",
  },
];
