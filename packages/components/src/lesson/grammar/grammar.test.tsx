import type { Definition, RecordedClaim, Work } from "@lightcone/mdx";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import {
  Cite,
  Claim,
  ClaimCards,
  ClaimChecks,
  Definitions,
  Experiment,
  Figure,
  Finding,
  Misconception,
  Needs,
  Objectives,
  Question,
  References,
  Sidenote,
  Table,
  Takeaways,
  Term,
} from "../../index.ts";

const html = renderToStaticMarkup;

const flp: Work = {
  id: "flp85",
  authors: ["Michael J. Fischer", "Nancy A. Lynch", "Michael S. Paterson"],
  title: "Impossibility",
  venue: "JACM 32(2)",
  year: 1985,
  link: "https://doi.org/x",
  by: "Fischer, Lynch and Paterson",
  when: "1985",
};

test("a citation names authors and year and links to its entry, which links to the source", () => {
  const cited = html(<Cite work={flp} />);
  expect(cited).toContain(">(Fischer, Lynch and Paterson 1985)</a>");
  expect(cited).toContain('href="#reference-flp85"');
  const entry = html(<References works={[flp]} />);
  expect(entry).toContain(
    '<li id="reference-flp85">Michael J. Fischer, Nancy A. Lynch and Michael S. Paterson. ',
  );
  expect(entry).toContain('<a href="https://doi.org/x"><cite>Impossibility</cite></a>. JACM 32(2), 1985.');
});

test("a citation may name a place in the work, and may be part of the sentence", () => {
  expect(html(<Cite work={flp} at="section 3" />)).toContain(
    ">(Fischer, Lynch and Paterson 1985, section 3)<",
  );
  expect(html(<Cite work={flp} inText />)).toContain(">Fischer, Lynch and Paterson (1985)<");
});

test("a work with two ids has one entry, with its link and both anchors", () => {
  const list = html(<References works={[{ ...flp, id: "mine", link: null }, flp]} />);
  expect(list.match(/<li|id="[^"]*"|href/g)).toEqual([
    "<li",
    'id="reference-flp85"',
    'id="reference-mine"',
    "href",
  ]);
});

test("a work in shared parentheses has none of its own", () => {
  expect(html(<Cite work={flp} form="bare" at="p. 3" />)).toContain(
    ">Fischer, Lynch and Paterson 1985, p. 3<",
  );
});

test("an entry without a link is plain text", () => {
  expect(html(<References works={[{ ...flp, link: null }]} />)).not.toContain("<a");
});

test("an exported work may have any id, editors, and no year or venue", () => {
  const work = {
    ...flp,
    id: "DBLP:a/b",
    isEdited: true,
    title: "Why?",
    venue: "",
    when: "n.d.",
    link: null,
  } as const;
  expect(html(<Cite work={work} />)).toContain('href="#reference-DBLP_3a_a_2f_b"');
  expect(html(<References works={[{ ...work, authors: ["Jim Gray"] }]} />)).toContain(
    '<li id="reference-DBLP_3a_a_2f_b">Jim Gray, editor. <cite>Why?</cite> n.d.</li>',
  );
});

test("a term links to the glossary and is described by its definition", () => {
  const bivalent: Definition = { id: "bivalent", term: "bivalent", definition: "Undecided.", source: null };
  const word = html(<Term definition={bivalent} glossary="/glossary/" />);
  expect(word).toContain('href="/glossary/bivalent/"');
  expect(word).toContain('aria-describedby="term-bivalent"');
  expect(word).toContain(">bivalent</a>");
  expect(
    html(
      <Term definition={bivalent} glossary="/glossary/">
        bivalence
      </Term>,
    ),
  ).toContain(">bivalence</a>");
  expect(html(<Definitions definitions={[bivalent]} />)).toContain(
    '<p dir="auto" id="term-bivalent"><strong>bivalent</strong>',
  );
});

const check = { figure: "fresh", at: { r: 1 }, published: 0.439, ours: 0.43651, allowed: 0.01, holds: true };
const fresh: RecordedClaim = {
  id: "wars.fresh",
  sentence: "So many reads are fresh.",
  source: { author: "B", title: "PBS", venue: "VLDB", year: 2012 },
  grade: "G3",
  doesNotReproduce: false,
  checks: [
    { ...check, checked: "400,000 trials" },
    { ...check, at: { r: 2 }, ours: null, allowed: null, holds: false, checked: "formula" },
  ],
};

test("a claim adds only a mark to its sentence, and its card says how it was checked", () => {
  const claimed = html(
    <Claim claim={fresh} claims="/claims/">
      Four in ten
    </Claim>,
  );
  expect(claimed).toContain("Four in ten\u00a0<a");
  expect(claimed).toContain('href="/claims/#claim-wars.fresh"');
  expect(claimed).toContain('aria-label="Checked: 400,000 trials, and 1 more">✓</a>');
  expect(html(<ClaimCards claims={[fresh]} />)).toContain("Checked: 400,000 trials, and 1 more");
  expect(html(<ClaimCards claims={[fresh]} />)).toContain('id="claim-wars.fresh"');
});

test("published figures are shown next to ours", () => {
  const text = html(<ClaimChecks claim={fresh} />).replace(/<[^>]*>/g, "|");
  expect(text).toMatch(/fresh\|+r 1\|+0\.439\|+0\.4365\|+0\.01\|+holds\|/);
  expect(text).toMatch(/fresh\|+r 2\|+0\.439\|+no value\|+fails\|/);
  expect(html(<ClaimChecks claim={fresh} most={1} />)).toContain("And 1 more.");
  const odd = { ...fresh, doesNotReproduce: true };
  expect(html(<ClaimChecks claim={odd} />)).toContain("does not reproduce, as stated");
  expect(html(<Claim claim={odd} claims="/c/" children="x" />)).toContain(">does not reproduce</a>");
});

test("an answer is folded and works without scripts", () => {
  const question = html(<Question ask="Which?">The second.</Question>);
  expect(question).toMatch(/Which\?.*<details><summary lang="en">Show the answer<\/summary>.*The second\./s);
});

test("an experiment starts with its question and folds the result", () => {
  const experiment = html(
    <Experiment ask="How many?">
      cells
      <Finding>Seven.</Finding>
    </Experiment>,
  );
  expect(experiment).toMatch(
    /How many\?.*cells.*<details[^>]*><summary lang="en">Result<\/summary>.*Seven\./s,
  );
});

test("the required lessons form a sentence", () => {
  const lesson = (title: string) => ({ title, address: `/${title}/` });
  const words = (...titles: readonly string[]) =>
    html(<Needs lessons={titles.map(lesson)} />).replace(/<[^>]*>/g, "");
  expect(words("A")).toBe("Builds on A.");
  expect(words("A", "B", "C")).toBe("Builds on A, B and C.");
});

test("a misconception is labeled before it is stated", () => {
  expect(html(<Misconception wrong="Messages get lost.">They are late.</Misconception>)).toMatch(
    /wrong.*<q>Messages get lost\.<\/q>.*They are late\./s,
  );
});

test("a side note is valid in a paragraph, and its mark folds it without scripts", () => {
  const note = html(<Sidenote>An aside.</Sidenote>);
  const [, id] = /<input type="checkbox" id="([^"]+)"/.exec(note) ?? [];
  expect(note).toContain(`<label for="${id}"`);
  expect(note).not.toMatch(/<(div|p|details)\b/);
  expect(note).toContain('<small role="note">An aside.</small>');
});

test("a wide table also scrolls by keyboard", () => {
  expect(
    html(
      <Table>
        <tbody />
      </Table>,
    ),
  ).toMatch(/^<div[^>]*tabindex="0"[^>]*><table>/i);
});

test("boxes have titles, and figures have captions", () => {
  expect(html(<Objectives>a</Objectives>)).toContain("After this lesson you can");
  expect(html(<Takeaways>a</Takeaways>)).toContain("Key points");
  expect(html(<Figure caption="What it shows">a</Figure>)).toContain(">What it shows</figcaption>");
});
