import { runInNewContext } from "node:vm";
import { expect, test, vi } from "vitest";
import { FollowAnchor } from "./moved-page.tsx";

test.each(["#drill-clocks.17", "#slide=drill-clocks", "#slide=drill-clocks.answer/2"])(
  "%s follows its drill to another lesson",
  (hash) => {
    const { props } = FollowAnchor({ targets: [["/lessons/b/", ["drill-clocks"]]], otherwise: null });
    const location = { hash, search: "", replace: vi.fn() };
    runInNewContext(props.dangerouslySetInnerHTML.__html, { location, addEventListener() {} });
    expect(location.replace).toHaveBeenCalledWith(`/lessons/b/${hash}`);
  },
);
