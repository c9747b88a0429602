import type { Locator } from "@playwright/test";
import { expect } from "./expect.ts";

/** The visible parts of a scene. */
export class Scene {
  readonly locator: Locator;

  constructor(locator: Locator) {
    this.locator = locator;
  }

  button = (name: string | RegExp): Locator => this.locator.getByRole("button", { name, exact: true });
  item = (name: string | RegExp): Locator => this.locator.getByRole("menuitem", { name, exact: true });

  /** The scene once it plays. The served one has no step. */
  get player(): Locator {
    return this.locator.locator(".lc-scene-player[data-step]");
  }
  get caption(): Locator {
    return this.locator.locator(".lc-scene-caption [aria-live]");
  }

  /** The new values that screen readers hear after the caption. */
  get newValues(): Locator {
    return this.locator.locator(".lc-scene-changes");
  }
  /** One for each run. Its name describes the moment. */
  get drawings(): Locator {
    return this.locator.locator("svg.lc-floor[role=img]:visible");
  }

  /** Scrolls to the scene and points at it, which makes it live. Far scenes keep their served pictures. */
  async wake(): Promise<void> {
    await expect(this.locator.page().locator(".lc-run:enabled").first()).toBeAttached();
    await this.locator.evaluate((scene) => scene.scrollIntoView({ block: "center", behavior: "instant" }));
    await this.locator.dispatchEvent("pointermove");
    await expect(this.player).toBeVisible();
  }

  /** Leads a resting story from its decisive step to its first one. */
  async begin(): Promise<void> {
    await this.button("Next").click();
    await expect(this.player).toHaveAttribute("data-step", "0");
  }

  /** Chooses an item in the menu of a node, a link or a message. */
  async touch(thing: string | RegExp, item: string | RegExp): Promise<void> {
    await this.button(thing).click();
    await this.item(item).click();
  }

  /** Waits until the scene has played to its end. */
  async ended(): Promise<void> {
    await expect(this.button(/^(?:Replay|Keep running)$/)).toBeVisible();
  }

  /** Switches to Inspect. */
  async inspect(): Promise<void> {
    await this.wake();
    await this.button("Inspect").click();
    await expect(this.moment).toBeVisible();
  }

  /** Switches to Inspect, and opens its other tools. */
  async openTools(): Promise<void> {
    await this.inspect();
    await this.button("More tools").click();
  }

  /** In Inspect: the selected event with the states, an event in the diagram, and the comparison with the original run. */
  get moment(): Locator {
    return this.locator.getByRole("region", { name: "Selected moment" });
  }
  event = (index: number): Locator => this.locator.locator(`.lc-stage [data-event="${index}"]`);
  get changes(): Locator {
    return this.locator.getByRole("region", { name: "Changes" });
  }
}
