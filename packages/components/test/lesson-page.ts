import type { Locator, Page } from "@playwright/test";
import { readCode } from "./read-code.ts";

/** The actions of a reader on a lesson's page. */
export function onPage(page: Page) {
  const cell = (id: string) => {
    const root = page.locator(`#cell-${id}`);
    const button = (name: string): Locator => root.getByRole("button", { name, exact: true });
    const text = () => root.locator(".lc-code").first();
    return {
      root,
      button,
      /** The code of the cell, with or without an editor. */
      async code() {
        const area = root.locator(".lc-light-input");
        return (await area.count()) > 0 ? readCode(area) : ((await text().textContent()) ?? "");
      },
      /** Opens the editor if necessary and replaces the text as if typed. */
      async write(source: string) {
        if ((await root.locator(".lc-light-input").count()) === 0) await button("Edit").click();
        await root.locator(".lc-light-input").fill(source);
      },
      /** Selects an item of the cell's menu. */
      async choose(item: string) {
        await root.getByRole("button", { name: /^More actions/ }).click();
        await root.getByRole("menuitem", { name: item }).click();
      },
      panel: root.locator(".lc-panel"),
    };
  };
  return {
    page,
    cell,
    /** All stored edits. */
    edits: () =>
      page.evaluate(
        () =>
          new Promise<{ lesson: string; cell: string; source: string; isAside: boolean }[]>(
            (resolve, reject) => {
              const opening = indexedDB.open("lightcone");
              // If the page has not created the database yet, an empty one would block it.
              opening.onupgradeneeded = () => {
                resolve([]);
                opening.transaction!.abort();
              };
              opening.onerror = () => reject(opening.error);
              opening.onsuccess = () => {
                const database = opening.result;
                const asking = database.transaction("edits").objectStore("edits").getAll();
                asking.onsuccess = () => {
                  database.close();
                  resolve(asking.result);
                };
              };
            },
          ),
      ),
  };
}
