import { expect, test } from "vitest";
import { entriesOf } from "./entries.ts";
import { createSearch } from "./search-entries.ts";

const search = createSearch(
  entriesOf({
    parts: [],
    labs: [],
    data: { definitions: new Map(), claims: new Map(), works: new Map() },
    assignments: [{ id: "one", title: "Problem set 1", deadline: "2026-12-01 12:00" }],
  }),
);

test.each(["homework", "homew", "deadline", "submit", "when is the homework due?"])(
  "%j finds an assignment with its deadline",
  (question) => {
    expect(search(question).map(({ entry }) => [entry.title, entry.within])).toContainEqual([
      "Problem set 1",
      "Due December 1, 2026 at 12:00",
    ]);
  },
);
