import { existsSync, realpathSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { notesWith } from "../../../test/notes.ts";
import { hashOf } from "../copies.ts";
import { hasPandoc } from "./pandoc.ts";

const tex = String.raw;
const document = (body, preamble = "") =>
  `\\documentclass{article}\\usepackage{own}${preamble}\\title{Rounds}\\begin{document}\n${body}\n\\end{document}`;

/** Every Pandoc on the PATH is tested, because versions 2 and 3 differ. */
const path = process.env.PATH;
const programs = path
  .split(delimiter)
  .map((folder) => join(folder, process.platform === "win32" ? "pandoc.exe" : "pandoc"))
  .filter((program) => existsSync(program))
  .map((program) => realpathSync(program));

async function imported(files) {
  const notes = notesWith(files);
  return { ...notes, ...(await notes.import()) };
}

afterEach(() => vi.unstubAllEnvs());

test("without Pandoc, its formats are listed with advice", async () => {
  vi.stubEnv("PATH", "");
  const { printed, copy } = await imported({
    "a.tex": document(""),
    "part.tex": "Two.",
    "c.rst": "",
    "d.md": "[Template](part.tex)",
  });
  expect(printed).toMatch(/3 files: not a lesson, because it needs Pandoc.*a\.tex.*c\.rst/s);
  expect(copy("part.tex")).toBe("Two.");
});

describe.each(hasPandoc() ? [...new Set(programs)] : [])("with %s", (program) => {
  beforeEach(() => void vi.stubEnv("PATH", dirname(program) + delimiter + path));

  test("a document with two titles keeps the first", { tags: "deep" }, async () => {
    const { copy } = await imported({ "a.tex": document("One.", tex`\ifx\long\undefined\title{Terms}\fi`) });
    expect(copy("a.md")).toMatch(/title: "?Terms/);
  });

  test("every lost drawing is reported", { tags: "deep" }, async () => {
    const drawing = tex`\begin{tikzpicture}\end{tikzpicture}`;
    const { printed } = await imported({ "a.tex": document(`One.\n${drawing}\nTwo.\n${drawing}`) });
    expect(printed).toMatch(/a\.tex:3 the figure .* Also on line 5\./);
  });

  test("a reference to an unknown label with a colon is reported", { tags: "deep" }, async () => {
    const { printed, copy } = await imported({ "a.rst": "See :ref:`the end <Chapter 9: Uses>`." });
    expect(printed).toContain("so the reference is only text");
    expect(copy("a.md")).toContain("See the end.");
  });

  test("a page that lost words or figures is a draft, and the report has their lines", async () => {
    const { printed, copy } = await imported({
      "a.tex": document(tex`Vote. \input{part}`),
      "part.tex":
        "Once.\n\\aside{Quorums overlap}\n\\includegraphics{ring}\n\\begin{tikzpicture}\\end{tikzpicture}",
    });
    expect(copy("a.md")).toContain("draft: true");
    expect(printed).toMatch(/because it lost words.*because it lost figures/s);
    expect(printed).toMatch(
      /part\.tex:2 .*"quorums overlap".*\n.*part\.tex:3 .*"ring".*\n.*part\.tex:4 .*tikzpicture/,
    );
  });

  describe("in depth", { tags: "deep" }, () => {
    test.each([
      [tex`\begin{why}Pay \$5 for $\ensuremath{x}$.\end{why}`, /Reason:.*Pay \\\$5 for \$\{x\}\$/],
      [tex`One $f+1$.`, /title: Rounds.*One \$f\+1\$\./s],
      [tex`See \cite[page 3]{flp}.\marginpar{Read twice.}`, /\[@flp page 3\].*Read twice/s],
      [tex`\Raft{} wins\dash mostly. \term{\term{Term}}`, /Raft wins— ?mostly.*Term/],
      [
        tex`M\"uller's Stra\ss e is {B}yzantine\index{fault}.\\[2mm] \textcolor{red}{Stop}`,
        /Müller.s Straße/,
      ],
      [
        tex`\begin{algorithm}[ht]\caption{Retry}\begin{algorithmic}[1]\If{late} \State resend \Comment{again}\EndIf\end{algorithmic}\end{algorithm}`,
        /Retry\*\*\s+```(?:text)?\n\\If\{late\} \\State resend/,
      ],
      [
        tex`\begin{frame}[fragile]{Votes}\begin{block}{Rule}\only<2>{Once}\end{block}\end{frame}`,
        /# Votes.*Rule\*\*\n.*Once/s,
      ],
      [tex`\begin{itemize}\item[Safety] holds\end{itemize}`, /Safety\*\* holds/],
      [
        tex`\section{Logs}\label{sec:a} \ref{sec:a} \eqref{e} \begin{equation}a\label{e}\end{equation} so`,
        /id="sec:a".*\[1\]\(#sec%3Aa\) \$\\eqref\{e\}\$\n\n``` ?math/s,
      ],
      [
        tex`\begin{figure}[ht]\includegraphics{ring.pdf}\caption{All $n$}\end{figure}`,
        /\(ring\.png\)\n\nAll \$n\$/,
      ],
      [tex`\begin{tabular}{ll}\multicolumn{2}{c}{$y<2$}\\one&two\end{tabular}`, /\s\$y<2\$\s/],
      [
        tex`\begin{idea}Count.\end{idea}\begin{law}Wait \[x\] long.\end{law}`,
        /Count.*Law 1.*\*Wait\*\n\n``` ?math/s,
      ],
      [tex`\verb|\iffalse % \Raft| stays`, /`\\iffalse % \\Raft` stays/],
      [tex`\newcommand{\code}{\verb}\emph{All} of the rest`, /\*All\* of the rest/],
      [tex`\let\iflong\iffalse \iflong SECRET\fi The rest`, /The rest/],
      [tex`\begin{figure}[t]Rows\caption{Their names}\end{figure}`, /Rows\n\nTheir names/],
      [tex`Open. \begin{outline}SECRET\end{outline}\mine{SECRET}\iffalse SECRET \fi % SECRET`, /Open\./],
      [tex`\newcommand{\key}[1]{\term{#1}}\term{One \key{vote}}`, /One.*vote/],
      [tex`So $x=\phantom{SECRET}$ and \[\vphantom{\text{SECRET}}y\]`, /x=\\phantom\{0\}/],
      [tex`\renewcommand{\paragraph}[1]{\textbf{#1}}\paragraph{Votes} Count.`, /Votes/],
      [tex`\frame{\frametitle{Terms}Count \alt<2>{up}{down}.}`, /Terms.*Count up down/s],
      [tex`\section{On \texorpdfstring{$n$}{many} nodes} One.`, /On \$n\$ nodes/],
      [tex`\definecolor{ink}{rgb}{1,0,0}\textcolor{ink}{Vote} \[x\qedhere\]`, /Vote.*\nx\n/s],
      [tex`\input{part} If $x<0$ or $y>\phantom{-}1$.`, /First\.\s+If/],
    ])("%s is published", async (body, expected) => {
      const { printed, copy } = await imported({
        "a.tex": document(body, tex`\ifdefined\pdfoutput\relax\fi`),
        "ring.png": "",
        "part.tex": "First.\n\\endinput\nSECRET",
        "own.sty": tex`\def\Raft{Raft}\newcommand\dash{\kern.1em\textemdash}\newcommand{\term}[1]{\emph{#1}\index{#1}}
          \newcommand{\mine}[1]{}\excludecomment{outline}\newtheorem{law}{Law}\newenvironment{why}{\noindent{\bf Reason:} }{}
          \newenvironment{idea}{\begin{quote}\small}{\end{quote}}`,
      });
      expect(printed).toMatch(/Published: +1/);
      expect(copy("a.md")).toMatch(expected);
      expect(copy("a.md")).not.toContain("SECRET");
    });

    test.each([
      [tex`\begin{solution}A\end{solution}`, ""],
      [tex`\begin{outline}A\end{outline}`, ""],
      [tex`\begin{outline}A\end{outline}`, tex`\NewEnviron{outline}{}`],
      [tex`\begin{proof}A\end{proof}`, tex`\renewenvironment{proof}{\setbox0\vbox\bgroup}{\egroup}`],
      [tex`\begin{proof}A\end{proof}`, tex`\let\proof\comment\let\endproof\endcomment`],
      [tex`\begin{idea}A\end{idea}`, tex`\excludecomment{gone}\newenvironment{idea}{\gone}{\endgone}`],
      [tex`\from A\upto`, tex`\def\from#1\upto{}`],
      [tex`\tip{A}`, tex`\newcommand{\tip}[1]{\iflong#1\fi}`],
      [tex`\tip{A}`, tex`\newcommand{\tip}[1]{}\DeclareOption{long}{\renewcommand{\tip}[1]{#1}}`],
      [tex`\tip{A}`, tex`\newcommand{\tip}[1]{\if@long#1\fi}`],
      [tex`{\renewcommand{\tip}[1]{#1}} \tip{A}`, tex`\newcommand{\tip}[1]{}`],
      [tex`\tip{A}`, tex`\newcommand{\tip}[1]{\textcolor{white}{#1}}`],
      [tex`\paragraph{A} One.`, tex`\renewcommand{\paragraph}[1]{}`],
      [tex`\paragraph{A} One.`, tex`\let\paragraph\@gobble`],
      [tex`One.`, tex`\includeonly{first}`],
      [tex`\begin{frame}[label=b]A\end{frame}`, tex`\includeonlyframes{a}`],
      [tex`\begin{frame}<1>One \pause A\end{frame}`, ""],
      [tex`One {\color{gap}A}`, tex`\definecolor{paper}{HTML}{ffffff}\colorlet{gap}{paper}`],
      [tex`One \textcolor[gray]{1}{A}`, ""],
      [
        tex`\begin{tabular}{lH}One&A\end{tabular}`,
        tex`\newcolumntype{H}{>{\setbox0=\hbox\bgroup}c<{\egroup}}`,
      ],
      ["\\begin{lstlisting}[lastline=1]\none\nA\n\\end{lstlisting}", ""],
      ["\\begin{lstlisting}\n/*< A >*/\n\\end{lstlisting}", tex`\lstset{morecomment=[is]{/*<}{>*/}}`],
      [tex`\includegraphics[page=1]{figures.pdf}`, ""],
      [tex`\begin{itemize}\item<0> A\end{itemize}`, ""],
      [tex`\begin{block}<handout:0>{B}A\end{block}`, ""],
      [tex`$x=\underline{\phantom{42}}$`, ""],
      [tex`\def\from{\iffalse}\def\upto{\fi} \from A\upto`, ""],
      [tex`\begin{proof}A\end{proof}`, tex`\RequirePackage{../shared/course}`],
    ])("%s with the style %j is a draft", async (body, style) => {
      const { printed } = await imported({ "a.tex": document(body), "own.sty": style });
      expect(printed).toMatch(/a draft, because .* may hide a part/);
    });

    test("a page that includes a solution is a draft", async () => {
      const { printed } = await imported({ "a.tex": document(tex`\input{answers}`), "answers.tex": "Two." });
      expect(printed).toContain('a draft, because "answers" looks like a solution');
    });

    test("includes reach neither other folders nor ignored files", async () => {
      const { printed, everythingIn } = await imported({
        "a.tex": document(tex`\input{../outside} \input{mine}`),
        "b.rst": "Text.\n\n.. include:: ../outside.tex\n\n.. include:: mine.tex\n",
        "c.tex": document("Text.", tex`\input{mine}`),
        "../outside.tex": "SECRET",
        "mine.tex": "SECRET",
        ".gitignore": "mine.tex",
      });
      expect(printed).toMatch(/Held back: +3/);
      expect(everythingIn("../course")).not.toContain("SECRET");
    });

    test("a Sphinx book keeps its order, figures, listings and references", async () => {
      const { printed, copy, outline } = await imported({
        "conf.py": "exclude_patterns = [u'_build']",
        "index.rst": "Book\n====\n\n.. toctree::\n   :maxdepth: 1\n\n   Time <time>\n   logs.rst\n",
        "time.rst":
          ".. _clocks:\n\nTime\n====\n\n.. SECRET\n\n.. _ring:\n.. figure:: ring.png\n\n   All :math:`n` nodes.\n",
        "logs.rst":
          "Logs\n====\n\nSee :numref:`Figure %s <ring>` in :ref:`clocks`.\n\n.. literalinclude:: log.py\n   :lines: 1\n",
        "log.py": "append(entry)\nSECRET",
        "ring.png": "",
      });
      expect(printed).toMatch(/Published: +3.*Needs a look: 0/s);
      expect(outline()[0]).toMatch(/ time logs$/);
      expect(copy("time.md")).toContain("(ring.png)\n\nAll $n$ nodes.");
      expect(copy("logs.md")).toMatch(
        /\[Figure 1\]\(time\.md#ring\) in \[Time\]\(time\.md#clocks\).*append\(entry\)/s,
      );
      expect(copy("time.md") + copy("logs.md")).not.toContain("SECRET");
    });

    test.each([
      [".. marking::\n\n   Two points.", '"marking" may hide'],
      [".. image:: none.png", "it lost figures"],
      [".. literalinclude:: none.py", 'it lost the listing "none.py"'],
    ])("%j is a draft", async (text, reason) => {
      expect((await imported({ "a.rst": text })).printed).toContain(`a draft, because ${reason}`);
    });

    test("standard substitutions and notes are kept", async () => {
      const { copy } = await imported({
        "a.rst": ".. include:: <isogrk3.txt>\n\n.. note:: Halve |alpha|.\n",
      });
      expect(copy("a.md")).toMatch(/^> \[!NOTE\][\s>]+Halve &alpha;\./);
    });

    test("a page that an earlier import published stays public, with a warning", async () => {
      const page = "---\ntitle: Rounds\n---\n\nVote.\n";
      const record = { version: 1, source: "../notes", files: { "a.md": hashOf("a.md", Buffer.from(page)) } };
      const notes = await imported({
        "a.tex": document(tex`Vote. \aside{Only once}`),
        "../course/imported/notes/a.md": page,
        "../course/imported/notes/.import.json": JSON.stringify(record),
      });
      expect(notes.printed).toContain("stays public, although it lost words");
      expect(notes.copy("a.md")).toBe(page);
      await notes.import("../notes", "--publish", "a.tex");
      expect((await notes.import()).printed).not.toContain("although");
    });
  });
});
