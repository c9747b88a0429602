/** A reader watches a scene, touches it, and plays against it. */
import type { Locator } from "@playwright/test";
import { barriersInBothPalettes } from "./barriers.ts";
import { type Course, expect, test } from "./course.ts";
import { arrowTo, button, press, tabTo } from "./notebook/notebook.ts";
import type { Scene } from "./scene.ts";
import { awkwardControls, devices, isInReach } from "./touch/device.ts";
import { readCode } from "./light-editor.ts";

test.use({ isLight: true });

async function open(course: Course, cell: string, lesson = "scenes"): Promise<Scene> {
  await course.open(`lessons/${lesson}/`);
  const { scene } = course.cell(cell);
  await scene.wake();
  return scene;
}

const heightOf = async ({ locator }: Scene) => (await locator.boundingBox())!.height;
const controlsOf = ({ locator }: Scene) =>
  locator.locator(".lc-scene-bar > :not(.lc-scene-moves) button:visible").count();

const relayCaptions = [
  "The run begins with A, B and C.",
  "A tells B.",
  "B hears the news from A.",
  "C hears the news from B.",
];

test("a recorded scene rests at its end, steps from its start without the sandbox, and takes a fault @quick", async ({
  course,
  page,
}) => {
  const addresses: string[] = [];
  page.on("request", (request) => addresses.push(request.url()));
  const scene = await open(course, "relay");
  const informed = async () => (await scene.drawings.textContent())!.match(/yes/g)!.length;
  await expect(scene.caption).toHaveText(relayCaptions.at(-1)!);
  expect(await informed()).toBe(3);
  await expect(scene.button("Next")).toHaveAccessibleDescription("Go to the first step");
  for (const [step, caption] of relayCaptions.entries()) {
    await scene.button("Next").click();
    await expect(scene.caption).toHaveText(caption);
    expect(await informed()).toBe(Math.max(1, step));
    for (const later of relayCaptions.slice(step + 1)) await expect(scene.locator).not.toContainText(later);
  }
  await scene.button("Back").press("ArrowLeft");
  await scene.button("Back").click();
  await expect(scene.caption).toHaveText("A tells B.");
  expect(await informed()).toBe(1);
  expect(addresses.filter((address) => address.includes("/generated/sandbox/"))).toEqual([]);

  await scene.touch(/^Node C/, "Crash C");
  await expect(scene.caption).toHaveText("The run ends differently. C is down.");

  await test.step("Start again lets the story rest, and a crash then strikes at its start", async () => {
    await scene.button("Start again").click();
    await expect(scene.caption).toHaveText(relayCaptions.at(-1)!);
    await scene.touch(/^Node B/, "Crash B");
    await expect(scene.caption).toHaveText("The run ends differently for C. B is down.");
    await expect(scene.locator).toContainText("The scene went back for your move.");
  });
});

test("a scene speaks only after the reader has used it", async ({ course }) => {
  const scene = await open(course, "relay");
  await scene.wake();
  await expect(scene.caption).toHaveAttribute("aria-live", "off");
  await scene.button("Next").click();
  await expect(scene.caption).toHaveAttribute("aria-live", "polite");
  await expect(scene.newValues).toHaveAttribute("aria-live", "polite");
});

test("on a slide, a story begins at its start, and its space-time view shows only the past", async ({
  course,
}) => {
  await course.open("lessons/scenes/#slide=cell-relay");
  const { scene } = course.cell("relay");
  await scene.button("Show the space-time diagram").click();
  const messages = scene.player.locator("svg text", { hasText: "News" });
  await expect(scene.button("Show the states")).toHaveText("States");
  await expect(messages).toHaveCount(0);
  for (let step = 0; step < 3; step++) await scene.button("Next").click();
  await expect(messages).toHaveCount(2);
});

for (const width of [360, 1280])
  test(`the frame keeps its height, and an unchanged scene has at most five controls: ${width} px`, async ({
    course,
    page,
  }) => {
    await page.setViewportSize({ width, height: 800 });
    await course.open("lessons/scenes/");
    await page.evaluate(() => document.fonts.ready);
    const { scene } = course.cell("relay");
    const served = await heightOf(scene);
    const expectSameFrame = async (mostControls = 5) => {
      expect(await heightOf(scene)).toBeCloseTo(served, 0);
      expect(await controlsOf(scene)).toBeGreaterThan(2);
      expect(await controlsOf(scene)).toBeLessThanOrEqual(mostControls);
    };
    await scene.wake();
    for (const caption of relayCaptions) {
      await expectSameFrame();
      await scene.button("Next").click();
      await expect(scene.caption).toHaveText(caption);
    }
    await scene.button("Back").click();
    await scene.touch(/^Message News/, "Lose it");
    await expect(scene.caption).toContainText("The run ends differently");
    await expectSameFrame(6); // with "Start again"

    const game = course.cell("game").scene;
    await game.wake();
    const before = await heightOf(game);
    await play(game, "Cut", "Ann writes", "Bob reads");
    expect(await heightOf(game)).toBeCloseTo(before, 0);
    for (const name of ["Back", "Undo", "Start again"]) await expect(game.button(name)).toBeEnabled();
  });

/** Each fault is added while the news is on its way from A to B. `told` is a caption on the way to the `outcome`. */
const faults = [
  { thing: /^Node C/, item: "Crash C", told: "C crashed.", outcome: "The run ends differently. C is down." },
  {
    thing: /^Link between B and C/,
    item: "Cut the link",
    told: "The link between B and C was cut.",
    outcome: "The run ends differently for C.",
  },
  {
    thing: /^Message News from A to B/,
    item: "Lose it",
    told: "“News” from A to B was lost.",
    outcome: "The run ends differently for B and C.",
  },
  {
    thing: /^Message News from A to B/,
    item: "Delay it",
    told: /^“News” from A to B takes \d+ ms\./,
    outcome: "In the end, your change made no difference to what the nodes show.",
  },
];

type Hand = {
  readonly device: object;
  readonly press: (control: Locator) => Promise<void>;
  readonly touch: (scene: Scene, thing: RegExp, item: string) => Promise<void>;
};

const hands: Readonly<Record<string, Hand>> = {
  "a pointer": {
    device: {},
    press: (control) => control.click(),
    touch: (scene, thing, item) => scene.touch(thing, item),
  },
  "only a keyboard": {
    device: {},
    press,
    async touch(scene, thing, item) {
      const { keyboard } = scene.locator.page();
      await tabTo(scene.locator.getByRole("toolbar").locator("> [tabindex='0']"));
      await arrowTo(scene.button(thing));
      await keyboard.press("Enter");
      await expect(scene.locator.getByRole("menuitem").first()).toBeFocused();
      await arrowTo(scene.item(item));
      await keyboard.press("Enter");
      await expect(scene.button("Start again")).toBeVisible();
      await expect(scene.locator.locator(":focus")).toHaveCount(1);
    },
  },
  "a finger at 360 px": {
    device: devices.phone,
    press: (control) => control.tap(),
    async touch(scene, thing, item) {
      const page = scene.locator.page();
      await scene.button(thing).tap();
      await expect(scene.item(item)).toBeVisible();
      expect(await isInReach(scene.item(item))).toBe(true);
      expect(await awkwardControls(page)).toEqual([]);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
      await scene.item(item).tap();
    },
  },
};

for (const [name, hand] of Object.entries(hands))
  test.describe(`with ${name}`, () => {
    test.use(hand.device);

    test("a reader crashes, cuts, loses and delays, and the caption says what followed", async ({
      course,
    }) => {
      const scene = await open(course, "relay");
      for (const { thing, item, told, outcome } of faults)
        await test.step(item, async () => {
          for (const caption of relayCaptions.slice(0, 2)) {
            await hand.press(scene.button("Next"));
            await expect(scene.caption).toHaveText(caption);
          }
          await hand.touch(scene, thing, item);
          await expect(scene.caption).toHaveText(outcome);

          for (let left = Number(await scene.player.getAttribute("data-step")); left > 2; left--)
            await hand.press(scene.button("Back"));
          await expect(scene.caption).toHaveText(told);
          await hand.press(scene.button("Start again"));
          await expect(scene.caption).toHaveText(relayCaptions.at(-1)!);
        });
    });
  });

test("a reader restarts a node, repairs a link and asks a node in a guided run, and turns it all into code", async ({
  course,
}) => {
  const scene = await open(course, "register", "first-run");
  await scene.begin();
  await scene.button("Next").click();
  await expect(scene.caption).toHaveText("Ann asks A to write.");
  await scene.button("Next").click();
  await expect(scene.caption).toContainText("hears from A first.");

  await scene.touch(/^Node C/, "Crash C");
  await expect(scene.drawings).toHaveAccessibleName(/C: crashed/);
  await scene.ended();
  await expect(scene.locator).toContainText("Beyond the model: nodes fail");
  await scene.touch(/^Node C/, "Restart C");
  await expect(scene.drawings).not.toHaveAccessibleName(/C: crashed/);
  await scene.ended();
  await scene.touch(/^Link between A and C/, "Cut the link");
  await expect(scene.drawings).toHaveAccessibleName(/The link between A and C is cut/);
  await scene.ended();
  await scene.touch(/^Link between A and C/, "Repair the link");
  await expect(scene.drawings).not.toHaveAccessibleName(/is cut/);
  await scene.ended();
  await scene.touch(/^Node B/, /^Ask B: write/);
  await expect(scene.drawings).toHaveAccessibleName(/Guest: /);

  await scene.openTools();
  await expect(scene.changes).toContainText("Your moves: Crash C; Restart C");
  // The page keeps the code only if it gives the fingerprint of the changed run.
  await scene.button("Turn into code").click();
  await expect(course.cell("register").status).toHaveText(/up to date/);
  await expect(scene.locator.locator(".lc-faults")).toContainText("the link between A and C heals");
  await expect(scene.button("Undo the code change")).toBeVisible();
  await expect(course.cell("register").locator.locator(".lc-code")).toContainText("requests:");
  await expect(scene.button("Start again")).toHaveCount(0);
});

for (const width of [360, 1280])
  test(`Inspect and the scene share their caption, their position and their buttons: ${width} px`, async ({
    course,
    page,
  }) => {
    await page.setViewportSize({ width, height: 800 });
    const scene = await open(course, "relay");
    await scene.begin();
    await scene.button("Next").click();
    await scene.button("Next").click();
    await scene.inspect();
    await expect(scene.button("Inspect")).toBeFocused();
    await expect(scene.moment).toContainText("B received News");
    await expect(scene.caption).toHaveText(relayCaptions[2]!);
    await expect(page.locator("dialog, #cell-relay .lc-code:visible")).toHaveCount(0);
    await scene.button("Next").click();
    await expect(scene.moment).toContainText("C received News");
    await scene.event(3).click();
    await scene.button("Scene").click();
    await expect(scene.caption).toHaveText("A tells B.");
    await expect(scene.drawings).toHaveAccessibleName(/News from A to B is on its way/);
  });

test("a game goes on in Inspect and in the workbench, which the browser's Back closes @quick", async ({
  course,
  page,
}) => {
  const game = await open(course, "game");
  await page.evaluate(() => (location.hash = "cell-game"));
  const address = page.url();
  await play(game, "Cut");
  await game.inspect();
  await play(game, "Ann writes", "Bob reads");
  await expect(game.caption).toContainText("You win.");
  await game.button("Inspect").press("w");
  const workbench = page.getByRole("dialog", { name: "Workbench" });
  await expect(workbench.locator(".lc-scene-caption")).toContainText("You win.");
  await button(workbench, "Undo").click();
  await page.goBack();
  await expect(workbench).toHaveCount(0);
  await expect(game.caption).toContainText("1 move left.");
  await expect(game.moment).toBeVisible();
  expect(page.url()).toBe(address);
});

/** Makes each move when the previous one has played out. */
async function play(game: Scene, ...moves: readonly string[]): Promise<void> {
  for (const move of moves) {
    const before = await game.caption.textContent();
    await game.button(move).click();
    await expect(game.caption).not.toHaveText(before!);
    await expect(game.caption).toContainText(/moves? left|You win/);
  }
}

test("a goal is won, and the simulator still decides it after an edit of the protocol", async ({
  course,
}) => {
  const game = await open(course, "game");
  const cell = course.cell("game");
  await expect(game.caption).toHaveText("Can you get a wrong answer?");
  await play(game, "Ann writes", "Bob reads");
  await expect(game.caption).toContainText("1 move left.");
  await game.button("Start again").click();
  await expect(game.caption).toHaveText("Can you get a wrong answer?");
  await play(game, "Cut", "Ann writes", "Bob reads");
  await expect(game.caption).toContainText("A client got a wrong answer. You win.");
  await expect(game.drawings).toHaveAccessibleName(/Bob: .*, which is wrong/);
  await expect(game.button("Ann writes")).toBeDisabled();

  await game.button("Code").click();
  await cell.button("Edit").click();
  const original = await readCode(cell.locator.locator(".lc-light-input"));
  const runWith = async (old: string, text: string) => {
    await cell.locator.locator(".lc-light-input").fill(original.replace(old, text));
    await cell.run();
    await game.wake();
    await expect(game.caption).toHaveText("Can you get a wrong answer?");
  };
  await runWith("boolean = false", "boolean = true");
  await play(game, "Cut", "Ann writes", "Bob reads");
  await expect(game.caption).toContainText(/Ann has no answer.* No moves left/);
  await expect(game.button("Bob reads")).toBeDisabled();

  await runWith("reply(id, value)", "reply(id, 7)");
  await play(game, "Bob reads");
  await expect(game.caption).toContainText("You win.");
});

test("runs side by side share one clock, and a touch changes only one of them", async ({ course }) => {
  const scene = await open(course, "networks");
  const fast = scene.drawings.first();
  const slow = scene.drawings.last();
  await expect(scene.drawings).toHaveCount(2);
  expect((await fast.boundingBox())!.y).toBe((await slow.boundingBox())!.y);
  await scene.begin();
  for (let step = 0; step < 4; step++) await scene.button("Next").click();
  await expect(scene.caption).toHaveText("Fast: C hears the news from B.");
  await expect(fast).not.toHaveAccessibleName(/on its way/);
  await expect(slow).toHaveAccessibleName(/News from A to B is on its way/);

  await scene.touch(/^Message News from A to B/, "Lose it");
  await expect(scene.caption).toHaveText("Slow: The run ends differently for B and C.");
  await expect(fast).not.toHaveAccessibleName(/knows: no/);
  await expect(slow).toHaveAccessibleName(/C: knows: no/);
});

test("a move stays with its run, although the run beside it has the same fingerprint @quick", async ({
  course,
}) => {
  const scene = await open(course, "networks");
  const cell = course.cell("networks");
  await cell.edit();
  await cell.locator.locator(".lc-light-input").fill("({ runs: { One: relayed(10), Twin: relayed(10) } });");
  await cell.run();
  await expect(scene.locator).toContainText("Twin");
  await scene
    .button(/^Node B/)
    .first()
    .click();
  await scene.item("Crash B").click();
  await expect(scene.caption).toContainText(/^One: .*B is down/);
  await scene
    .button(/^Node C/)
    .last()
    .click();
  await scene.item("Crash C").click();
  await expect(scene.caption).toContainText(/^Twin: .*C is down/);
  await expect(scene.locator).toContainText("your moves in the other run were undone");

  await scene.openTools();
  await expect(scene.caption).toContainText(/^Twin: .*C is down/);
  await expect(scene.moment).toContainText(/Twin.*crashed/s);
  await expect(scene.changes).toContainText("Your moves in “Twin”: Crash C.");

  await scene.event(3).last().click();
  await scene.button("Deliver twice: News to B").click();
  await expect(scene.changes).toContainText("Crash C; News from A to B arrives twice.");
  await expect(scene.locator).toContainText("Beyond the model: messages arrive twice");
});

test("a press before the scene's code has arrived is carried out", async ({ course, page }) => {
  await course.open("lessons/scenes/");
  await expect(page.locator(".lc-run").first()).toBeEnabled();
  let arrive = () => {};
  const arrived = new Promise<void>((resolve) => (arrive = resolve));
  await page.route("**/*.js", (route) => arrived.then(() => route.continue()));
  const { scene } = course.cell("relay");
  await scene.button("Next").click();
  await expect(scene.player).toHaveCount(0);
  arrive();
  await expect(scene.caption).toHaveText(relayCaptions[0]!);
  await expect(scene.button("Next")).toBeFocused();
});

test("the shortcut for the next cell reaches a scene whose code is folded", async ({ course, page }) => {
  await open(course, "networks");
  await course.cell("networks").button("Run").focus();
  await page.keyboard.press("j");
  await expect(course.cell("game").button("Code")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(course.cell("game").button("Run")).toBeVisible();
});

test("with reduced motion, nothing starts by itself, and a step is a cut", async ({ course }) => {
  const scene = await open(course, "playing");
  await scene.button("Next").click();
  expect(await scene.player.getAttribute("data-moving")).toBeNull();
  expect(await scene.caption.textContent()).toContain("A tells B.");
  await expect(scene.button("Play")).toBeVisible();
});

test.describe("with motion", () => {
  test.use({ reducedMotion: "no-preference" });

  test("a scene plays when it comes into view, and its messages travel", async ({ course, page }) => {
    await course.open("lessons/scenes/");
    await expect(page.locator(".lc-run").first()).toBeEnabled();
    const { scene } = course.cell("playing");
    const places = await scene.locator.evaluateHandle((figure) => {
      const seen = new Set<number>();
      const note = () => {
        const message = figure.querySelector("[data-step] .lc-sc-message");
        if (message !== null) seen.add(Math.round(message.getBoundingClientRect().x));
      };
      new MutationObserver(note).observe(figure, { subtree: true, childList: true, attributes: true });
      figure.scrollIntoView({ behavior: "instant" });
      return seen;
    });
    await scene.ended();
    await expect(scene.caption).toHaveText(relayCaptions.at(-1)!);
    // Cuts would show each of the two messages in one place.
    expect(await places.evaluate((seen) => seen.size)).toBeGreaterThan(2);
  });
});

/** A picture and all captions take the place of the player. */
async function expectPaper({ locator, drawings }: Scene, picture = /Ann: /): Promise<void> {
  await expect(locator.locator("li:visible")).toContainText([
    "Ann asks A to write.",
    "hears from A first.",
    "A majority has the value",
  ]);
  await expect(drawings).toHaveCount(1);
  await expect(drawings).toHaveAccessibleName(picture);
  await expect(locator.getByRole("button")).toHaveCount(0);
}

test("print has all captions, before and while the reader steps through them", async ({ course, page }) => {
  await course.open("lessons/first-run/");
  const { scene } = course.cell("register");
  await page.emulateMedia({ media: "print" });
  await expectPaper(scene);
  await page.emulateMedia({ media: "screen" });
  await scene.wake();
  await scene.button("Next").click();
  await expect(scene.locator.locator("li:visible")).toHaveCount(0);
  await page.emulateMedia({ media: "print" });
  await expectPaper(scene, /^Space-time diagram .* 10 messages/);
});

test.describe("without scripts", () => {
  test.use({ javaScriptEnabled: false });

  test("a scene is one moment with a list of captions, and its folded code opens", async ({ course }) => {
    await course.open("lessons/first-run/");
    await expectPaper(course.cell("register").scene);
    await course.open("lessons/scenes/");
    const cell = course.cell("relay").locator;
    await cell.locator(".lc-behind > summary").click();
    await expect(cell.locator(".lc-code")).toBeVisible();
  });
});

test("axe finds no problem in served scenes, an open menu, Inspect and a won game", async ({
  course,
  page,
}) => {
  await course.open("lessons/scenes/");
  expect(await barriersInBothPalettes(page, "main")).toEqual([]);
  const game = course.cell("game").scene;
  await game.wake();
  await play(game, "Cut", "Ann writes", "Bob reads");
  await course.cell("networks").scene.openTools();
  const { scene } = course.cell("relay");
  await scene.wake();
  await scene.button(/^Node B/).click();
  await expect(scene.item("Crash B")).toBeVisible();
  expect(await barriersInBothPalettes(page, "main")).toEqual([]);
});
