/** Links from a cell in Monaco, in a real browser: to another cell and to a package's source; renaming; and automatic imports. */
import type { Page } from "@playwright/test";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { editedCell, inEditor, readers } from "../../../test/in-editor.ts";
import { showNew, setStage, type Stage } from "../../../test/stage.ts";

let stage: Stage;
let page: Page;
const asked: string[] = [];
beforeAll(async () => {
  stage = await setStage("", "editing-page.tsx", ["Monaco", "sandbox"]);
  page = await (await stage.reader(readers.Monaco)).newPage();
  page.on("request", (request) => asked.push(new URL(request.url()).pathname));
  await page.goto("/");
});
beforeEach(async () => {
  await showNew(page);
}); // Monaco and its language service stay loaded
afterAll(() => stage.close());

const cell = (id: string) => inEditor(page, id);
const dialog = () => page.getByRole("dialog", { name: "Source code (read only)" });

/** Presses a key until it works: the language service may not have read the packages yet. */
async function pressUntil(key: string, isThere: () => Promise<boolean>) {
  await expect
    .poll(
      async () => {
        await page.keyboard.press(key);
        return isThere();
      },
      { interval: 500 },
    )
    .toBe(true);
}

const goToDefinitionIn = (id: string) => pressUntil("F12", async () => (await editedCell(page)) === id);

/** Presses a key, and holds back its question to the language service. Returns a function that lets the answer arrive. */
async function askSlowService(key = "F12", method = "getDefinitionAtPosition") {
  const held = await page.evaluateHandle((heldMethod) => {
    const { postMessage } = Worker.prototype;
    const question = {};
    Worker.prototype.postMessage = function (message, ...rest) {
      const send = () => postMessage.call(this, message, ...rest);
      if (message.args?.[0] !== heldMethod) return send();
      Worker.prototype.postMessage = postMessage;
      question.answer = () =>
        new Promise((resolve) => {
          this.addEventListener("message", ({ data }) => data.seq === message.req && resolve());
          send();
        });
    };
    return question;
  }, method);
  await page.keyboard.press(key);
  await page.waitForFunction((question) => "answer" in question, held);
  return () => held.evaluate((question) => question.answer());
}

// This test must be the first: loaded sources stay loaded.
test("the sources of a package load only when a cell mentions it", { tags: "deep" }, async () => {
  const sources = () =>
    asked.filter((path) => /^\/doors\/\w+\.json$/.test(path) && !path.includes("exports"));
  await showNew(page, "alone");
  await cell("free").open();
  await cell("free").write("const text: number = '';");
  await cell("free").root.locator(".squiggly-error").first().waitFor(); // the language service has read everything
  expect(sources()).toEqual([]);
  await cell("free").write('import { half } from "lightcone/simulation";');
  await expect.poll(sources).toEqual(["/doors/simulation.json"]);
});

describe("Go to definition", () => {
  test("opens the editor of another cell with the cursor at the definition", async () => {
    await cell("use").open();
    await cell("use").goTo(1, 15); // share
    await goToDefinitionIn("share");
    await page.keyboard.type("our_");
    await expect.poll(() => cell("share").text()).toContain("const our_share = ");
  });

  test("jumps once if the reader asks twice", async () => {
    await cell("use").open();
    await cell("use").goTo(1, 15);
    const answerFirst = await askSlowService();
    const answerSecond = await askSlowService();
    await answerFirst();
    await page.keyboard.type("o");
    await answerSecond();
    await page.keyboard.type("ur_");
    await expect.poll(() => cell("share").text()).toContain("const our_share = ");
  });

  test("does not interrupt a reader who has moved to another cell", async () => {
    await cell("use").open();
    await cell("use").goTo(1, 15);
    const answer = await askSlowService();
    await cell("free").open();
    await cell("free").write("// one");
    await answer();
    await page.keyboard.type(" two");
    await expect.poll(() => cell("free").text()).toBe("// one two");
  });

  test("works from a peek at the definition", { tags: "deep" }, async () => {
    await cell("use").open();
    await cell("use").goTo(1, 15);
    await page.keyboard.press(process.platform === "linux" ? "Control+Shift+F10" : "Alt+F12");
    await page.locator(".ref-tree .referenceMatch").dblclick();
    await expect.poll(() => cell("share").root.locator(".lc-line-shown").count()).toBe(1);
  });

  test("works from the context menu", { tags: "deep" }, async () => {
    await cell("use").open();
    await cell("use").goTo(1, 15);
    await page.keyboard.press("Shift+F10");
    await page.getByRole("menuitem", { name: "Go to Definition" }).hover();
    await page.keyboard.press("Enter");
    await expect.poll(() => editedCell(page)).toBe("share");
  });

  test("scrolls to the definition in a long cell that was never opened", { tags: "deep" }, async () => {
    await showNew(page, "long");
    await cell("free").open();
    await cell("free").write("last;");
    await cell("free").goTo(1, 2);
    await goToDefinitionIn("long");
    const isVisible = () =>
      page.evaluate(() => {
        const cursor = document.querySelector("#cell-long .cursor")!.getBoundingClientRect();
        const code = document.querySelector("#cell-long .monaco-editor")!;
        const { innerHeight } = window;
        const { top, bottom } = code.getBoundingClientRect();
        return cursor.top >= Math.max(top, 0) && cursor.bottom <= Math.min(bottom, innerHeight);
      });
    await expect.poll(isVisible).toBe(true);
    await page.keyboard.type("the_");
    await expect.poll(() => cell("long").text()).toContain("const the_last = 1;");
  });

  test("moves into an open editor and uses its current text", { tags: "deep" }, async () => {
    await cell("share").open();
    await cell("share").write("const before = 1;\nconst share = (n: number) => n;");
    await cell("use").open();
    await cell("use").goTo(1, 15);
    await goToDefinitionIn("share");
    await page.keyboard.type("my_");
    await expect
      .poll(() => cell("share").text())
      .toBe("const before = 1;\nconst my_share = (n: number) => n;");
  });

  test("keeps the types of the other cell up to date", { tags: "deep" }, async () => {
    await cell("use").open();
    await cell("use").goTo(1, 15);
    await goToDefinitionIn("share");
    await cell("share").write('const share = (n: number) => "text" + n;');
    await cell("use").button("Edit").click();
    await cell("use").write("const part: number = share(8);");
    await cell("use").root.locator(".squiggly-error").first().waitFor();
    await cell("share").button("Edit").click();
    await cell("share").write("const share = (n: number) => n;");
    await expect.poll(() => cell("use").root.locator(".squiggly-error").count()).toBe(0);
  });

  test("shows the source of a package; Escape returns to the editor", { tags: "deep" }, async () => {
    await cell("share").open();
    await cell("share").goTo(3, 30); // quarter
    await pressUntil("F12", async () => (await dialog().count()) > 0);
    const listing = dialog().getByRole("region");
    await expect.poll(() => listing.textContent()).toContain("A quarter of a number: half of a half.");
    const line = dialog().locator(".lc-source-line");
    expect(await line.evaluate((mark) => (mark as HTMLElement).style.getPropertyValue("--line"))).toBe("4");
    await expect.poll(() => listing.evaluate((element) => element === document.activeElement)).toBe(true);
    await page.keyboard.press("Escape");
    await expect.poll(() => editedCell(page)).toBe("share");
    await page.keyboard.type("x");
    await expect.poll(() => cell("share").text()).toContain("xquarter(n)");
  });

  test("works with Ctrl and a click", { tags: "deep" }, async () => {
    await cell("share").open();
    const name = cell("share")
      .root.locator(".view-line span", { hasText: /^quarter$/ })
      .last();
    await expect
      .poll(
        async () => {
          if ((await dialog().count()) === 0)
            await name.click({ modifiers: ["ControlOrMeta"], timeout: 5_000 }).catch(() => {}); // the dialog may open meanwhile
          return dialog().count();
        },
        { interval: 700 },
      )
      .toBe(1);
  });
});

describe("right after Monaco has replaced the light editor", () => {
  test("Enter completes a renaming, also in other cells", async () => {
    await cell("use").open();
    await cell("use").goTo(1, 15);
    await page.keyboard.press("F2");
    await page.locator(".rename-input:focus").fill("portion");
    await page.keyboard.press("Enter");
    await expect.poll(() => cell("use").text()).toContain("portion(");
    await expect.poll(() => cell("share").root.textContent()).toContain("const portion =");
  });

  test.for([
    ["ControlOrMeta+F", ".find-widget"],
    ["Control+G", ".quick-input-widget"],
    ["F1", ".quick-input-widget"],
    ["F2", ".rename-box"],
  ])("Escape after %s returns to the code", { tags: "deep" }, async ([key, widget]) => {
    await cell("use").open();
    await page.keyboard.press(key);
    await page.locator(`${widget} :focus`).press("Escape");
    await expect.poll(() => page.locator(":focus").getAttribute("aria-label")).toBe("Code of Cell 2");
  });
});

test("a renaming says so if an edit has overtaken it", { tags: "deep" }, async () => {
  await cell("use").open();
  await cell("use").goTo(2, 1);
  await page.keyboard.insertText("[].length");
  await page.keyboard.press("F2");
  await page.locator(".rename-input:focus").fill("size");
  const answer = await askSlowService("Enter", "getRenameInfo");
  await page.keyboard.type(";");
  await answer();
  expect(await page.locator(".monaco-editor-overlaymessage").textContent()).toContain("The code has changed");
});

test("after a paste of long lines, the start of the code is visible", { tags: "deep" }, async () => {
  await cell("free").open();
  await cell("free").write(`const short = 1;\nconst long = "${"long ".repeat(60)}";`);
  await page.keyboard.press("ControlOrMeta+A");
  await page.keyboard.press("ControlOrMeta+X");
  await expect.poll(() => cell("free").text()).toBe(""); // Monaco cuts in a later task
  await page.keyboard.press("ControlOrMeta+V");
  await expect.poll(() => cell("free").text()).toMatch(/long ";$/);
  const left = () =>
    cell("free")
      .root.locator(".lines-content")
      .evaluate((lines) => Number.parseFloat((lines as HTMLElement).style.left));
  await expect.poll(left).toBe(0);
});

describe("completion", () => {
  const list = () => page.locator(".suggest-widget.visible");

  test("offers exported names, writes the import and loads its sources", async () => {
    await cell("free").open();
    await cell("free").write("");
    await page.keyboard.type("hal");
    await pressUntil("Control+Space", async () => (await list().getByText("half").count()) > 0);
    await page.keyboard.press("Tab");
    await expect.poll(() => cell("free").text()).toBe('import { half } from "lightcone/simulation";\nhalf');
    await page.keyboard.type('("8");');
    await cell("free").root.locator(".squiggly-error").first().waitFor();
  });

  test("offers no names of a protocol that the lesson does not use", { tags: "deep" }, async () => {
    await showNew(page, "alone");
    await cell("free").open();
    await cell("free").write("");
    await page.keyboard.type("ha");
    await pressUntil("Control+Space", async () => (await list().getByText("half").count()) > 0);
    const names = await list().locator(".monaco-list-row .label-name").allTextContents();
    expect(names.filter((name) => /^ha/.test(name))).toEqual(["half"]);
  });

  test("extends an existing import", { tags: "deep" }, async () => {
    await cell("share").open();
    await page.keyboard.press("ControlOrMeta+End");
    await page.keyboard.type("\nrul");
    await pressUntil("Control+Space", async () => (await list().getByText("rule").count()) > 0);
    await page.keyboard.press("Tab");
    await expect
      .poll(() => cell("share").text())
      .toMatch(/^import \{ quarter, rule \} from "lightcone\/protocols\/toy";[^]*\nrule$/);
  });

  test("offers package names in an import", { tags: "deep" }, async () => {
    await cell("free").open();
    await cell("free").write("");
    await page.keyboard.type('import { quarter } from "');
    await pressUntil(
      "Control+Space",
      async () => (await list().getByText("lightcone/protocols/toy").count()) > 0,
    );
  });
});

test("the type errors after a failed check know the supplied files of a lab", { tags: "deep" }, async () => {
  await showNew(page, "supplied");
  await page.getByRole("button", { name: "Check types" }).click();
  expect(await page.locator("output").textContent()).toBe(
    "Type 'number' is not assignable to type 'string'.",
  );
});
