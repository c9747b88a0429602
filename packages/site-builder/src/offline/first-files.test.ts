import { expect, test } from "vitest";
import { withFirstFilesRetried } from "./first-files.ts";

test("a page watches its own style sheets and scripts, from before the first of them", () => {
  const own = '<link rel="stylesheet" href="/a.css"/><script src="/a.js" async=""></script>';
  const others = [
    '<script src="/old.js" noModule=""></script>',
    '<link rel="stylesheet" href="https://example.org/b.css"/>',
    '<code>&lt;link rel="stylesheet" href="/c.css"/&gt;</code>',
    String.raw`<script>push("<link rel=\"stylesheet\" href=\"/d.css\"/>")</script>`,
  ].join("");
  const page = withFirstFilesRetried(`<head>${own}</head>${others}`);
  expect(page.replace(/^<head><template>.*?<\/script>/s, "")).toBe(
    `<link rel="stylesheet" href="/a.css" data-pending=""/><script src="/a.js" async="" data-pending=""></script></head>${others}`,
  );
});
