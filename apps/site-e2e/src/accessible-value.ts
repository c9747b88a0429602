import type { Page } from "@playwright/test";

/** The text of the first text box in a part of the page, from Chromium's accessibility tree. Playwright's own snapshots read the DOM. */
export async function accessibleValue(page: Page, within: string): Promise<string> {
  const debug = await page.context().newCDPSession(page);
  const { root } = await debug.send("DOM.getDocument");
  const { nodeId } = await debug.send("DOM.querySelector", { nodeId: root.nodeId, selector: within });
  const { nodes } = await debug.send("Accessibility.queryAXTree", { nodeId, role: "textbox" });
  await debug.detach();
  return nodes.find(({ ignored }) => !ignored)?.value?.value ?? "";
}
