import { createHash } from "node:crypto";
import { describe, expect, test } from "vitest";
import { notesWith } from "../../../test/notes.ts";

const text = (source, metadata = {}) => ({
  cell_type: "markdown",
  metadata,
  source: source.split(/(?<=\n)/),
});
const printed = (words) => ({ output_type: "stream", name: "stdout", text: [words] });
const code = (source, metadata = {}, outputs = [printed("SECRET")]) => ({
  cell_type: "code",
  metadata,
  source,
  outputs,
});
const raw = (source) => ({ cell_type: "raw", metadata: {}, source });
const result = (data) => ({ output_type: "display_data", data });
const notebook = (...cells) =>
  JSON.stringify({ cells, metadata: { kernelspec: { language: "python" } }, nbformat: 4 });
const picture = { "image/png": Buffer.from("pixels").toString("base64") };

describe("a notebook", () => {
  test("becomes its text, code, outputs and pictures, and links lead to its page", async () => {
    const notes = notesWith({
      "a.md": "[Next](tail%20latency.ipynb)",
      "tail latency.ipynb": notebook(
        raw("---\ndescription: Tails.\n---"),
        { ...text("# Latency\n\n![A ring](attachment:r.png)"), attachments: { "r.png": picture } },
        code("plot()", {}, [
          printed("10%\r100%\n\u001b[1mdo"),
          printed("ne"),
          result({ ...picture, "text/plain": "<Figure size 1>" }),
          result({
            "text/html": "<style>a {}</style><table>\n\n<tr><td>99</td></tr></table>",
            "text/plain": "99",
          }),
          { output_type: "error", ename: "KeyError", evalue: "x", traceback: ["/home/me"] },
        ]),
        code("setup()", { tags: ["hide-input"] }, []),
      ),
    });
    expect((await notes.import()).printed).toMatch(/^Lessons .* 2 new\. Pictures and handouts: 2/);
    expect(notes.copy("a.md")).toBe("[Next](tail%20latency.md)\n");
    expect(notes.copy("tail latency-pictures/2.png")).toBe("pixels");
    expect(notes.copy("tail latency.md")).toMatchInlineSnapshot(`
      "---
      description: Tails.
      ---

      # Latency

      ![A ring](tail%20latency-pictures/1.png)

      \`\`\`python
      plot()
      \`\`\`

      \`\`\`text
      100%
      done
      \`\`\`


      ![A figure that the notebook's code has drawn](tail%20latency-pictures/2.png)


      <table> <tr><td>99</td></tr></table>


      \`\`\`text
      KeyError: x
      \`\`\`

      <details>
      <summary>Code</summary>

      \`\`\`python
      setup()
      \`\`\`

      </details>
      "
    `);
  });

  test.each([
    [code("SECRET", { tags: ["remove-cell"] }, [result(picture)])],
    [text("SECRET", { tags: ["remove_cell"] }), text("SECRET", { tags: ["solution"] })],
    [code("SECRET", { tags: ["remove-input"] }, []), code("a", { tags: ["remove-output"] })],
    [code("#| echo: false\nSECRET", {}, []), code("#| include: false\nSECRET")],
    [code("def f():\n    ### BEGIN SOLUTION\n    SECRET\n    ### END SOLUTION")],
    [code("a\n### BEGIN HIDDEN TESTS\nSECRET\n### END HIDDEN TESTS")],
    [
      text("SECRET", { nbgrader: { solution: true } }),
      text("=== BEGIN MARK SCHEME ===\nSECRET\n=== END MARK SCHEME ==="),
    ],
    [text("SECRET\n=== BEGIN MARK SCHEME ===\n=== END MARK SCHEME ===", { nbgrader: { solution: true } })],
    [text("SECRET", { nbsphinx: "hidden" }), code("SECRET", { mystnb: { remove_code_source: true } }, [])],
    [raw("# BEGIN SOLUTION"), code("SECRET"), text("SECRET"), raw("# END SOLUTION")],
    [code("a = SECRET # SOLUTION"), code("print(a)"), code("# to_remove solution\nSECRET")],
    [text("SECRET", { slideshow: { slide_type: "notes" } }), code("SECRET", { solution2: "hidden" })],
  ])("leaves out marked parts: %j", async (...cells) => {
    const notes = notesWith({ "a.ipynb": notebook(...cells, text("The end.")) });
    expect((await notes.import()).printed).toMatch(/handouts: 0.*Published: +1/s);
    expect(notes.everythingIn("../course")).not.toContain("SECRET");
    expect(notes.copy("a.md")).toContain("The end.");
  });

  test("with an unknown hiding tag is a draft, and one that is not imported is never a handout", async () => {
    const notes = notesWith({
      "_config.yml": "exclude: [b.ipynb]",
      "a.ipynb": notebook(code("a", { tags: ["only-later"] })),
      "b.ipynb": notebook(code("SECRET")),
      "c.md": "[b](b.ipynb) [c](c.ipynb) {% include_relative b.ipynb %}",
      "c.ipynb": notebook(code("SECRET")),
    });
    expect((await notes.import()).printed).toMatch(
      /a\.ipynb: a draft.*only-later.*c\.ipynb: not a lesson, because c\.md has/s,
    );
    expect(notes.everythingIn("../course")).not.toContain("SECRET");
  });

  test("that is damaged is reported, and the others are imported", async () => {
    const notes = notesWith({ "a.ipynb": "{", "b.ipynb": '{"worksheets": []}', "c.md": "" });
    expect(await notes.import()).toEqual({
      status: 1,
      printed: expect.stringMatching(/a\.ipynb: .*damaged.*Skipped: +2/s),
    });
  });
});

describe("grading tools", () => {
  const answer = { nbgrader: { solution: true, grade_id: "q" } };
  const tests = { nbgrader: { grade: true, grade_id: "t" } };
  const checksum = createHash("md5").update("# YOUR CODE HEREcodeFalseTrueFalseq").digest("hex");
  const released = { nbgrader: { ...answer.nbgrader, checksum } };

  test("never bring the work of students along, not even for a link or --publish", async () => {
    const work = notebook(text("SECRET"));
    const notes = notesWith({
      "nbgrader_config.py": "c.CourseDirectory.submitted_directory = 'inbox'",
      "source/a.ipynb": notebook(text("[Marks](../feedback/s1/a.html) {{< include ../inbox/s1/b.md >}}")),
      "inbox/s1/a.ipynb": work,
      "inbox/s1/b.md": "SECRET",
      "feedback/s1/a.html": "SECRET",
      "week2/Submissions/s2.ipynb": work,
      "help/submissions/index.md": "How to hand in.",
    });
    expect((await notes.import()).printed).toMatch(/work of students.*Published: +2/s);
    await notes.import("../notes", "--publish", ".");
    expect((await notes.import("../notes/inbox/s1")).status).toBe(2);
    expect(notes.everythingIn("../course")).not.toContain("SECRET");
  });

  test.each([
    [
      {
        "a.ipynb": notebook(code("a", tests)),
        "../nbgrader_config.py": "c.ClearHiddenTests.begin_test_delimeter = 'cut'",
      },
      "nbgrader generate_assignment",
    ],
    [{ "a.ipynb": notebook(code("### CUT HERE\na\n### CUT ENDS", tests)) }, "### CUT HERE"],
    [{ "a.ipynb": notebook(code("mine()", released)) }, "a student's work"],
    [{ "a.ipynb": notebook(text("```otter\n# ASSIGNMENT CONFIG\ntoken: TOKEN\n```")) }, "otter assign"],
    [{ "a.ipynb": notebook(code("mine()", { tags: ["otter_answer_cell"] })) }, "a student's work"],
    [
      {
        "a.ipynb": notebook(
          ...["...", "mine()"].map((each) => code(each, { tags: ["otter_answer_cell"] }, [])),
        ),
      },
      "a student's work",
    ],
    [{ "a.ipynb": notebook(code("mine()"), code('grader.check("q1")')) }, "a student's work"],
    [{ "a.ipynb": notebook(code("a # IGNORE")) }, "otter assign"],
    [
      { "a.ipynb": notebook(raw("# BEGIN SOLUTION"), code("a # SOLUTION"), raw("# END SOLUTION")) },
      "student version",
    ],
    [{ "a.md": '```python nbgrader={"solution": true}\na\n```' }, "nbgrader generate_assignment"],
    [{ "a.md": '<!-- #region tags=["remove-cell"] -->\na' }, "the notebook itself"],
    [{ "a.Rmd": "<!-- # BEGIN QUESTION -->" }, "otter assign"],
  ])("make a draft of %j", async (files, advice) => {
    const notes = notesWith(files);
    expect((await notes.import()).printed).toMatch(new RegExp(`a draft, because .*${advice}`));
    expect(notes.copy("a.md")).not.toContain("TOKEN");
  });

  test("leave student versions and ordinary comments as they are", async () => {
    const notes = notesWith({
      "nbgrader_config.py":
        "# c.ClearSolutions.begin_solution_delimeter = 'a'\nc.ClearSolutions.code_stub = {}",
      "a.ipynb": notebook(code("# YOUR CODE HERE", released), code("# Test\nping()")),
      "b.ipynb": notebook(
        text("<!-- BEGIN QUESTION -->"),
        code("quorum = ...", { tags: ["otter_answer_cell"] }, []),
      ),
    });
    expect((await notes.import()).printed).toMatch(/Published: +2/);
    expect(notes.copy("a.md") + notes.copy("b.md")).toMatch(/YOUR CODE HERE.*ping.*quorum/s);
  });

  test("a notebook decides what its copy in Markdown shows", async () => {
    const notes = notesWith({
      "a.ipynb": notebook(text("Why?"), text("SECRET", answer)),
      "a.md": "---\ntitle: Votes\n---\n\nWhy?\n\nSECRET",
    });
    await notes.import();
    expect(notes.copy("a.md")).toBe("---\ntitle: Votes\n---\n\nWhy?\n");
  });
});
