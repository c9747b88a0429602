/** A course whose backend is in modules. No cell imports `lightcone/services`. */
const database = `import type { Service } from "lightcone/services";

/** Refuses a write if its \`if-match\` is an earlier version. */
export const database: Service = ({ report }) => {
  let likes = 0;
  let version = "first";
  report({ likes });
  return async (request: Request) => {
    if (request.method === "GET") return Response.json(likes, { headers: { etag: version } });
    const written = Number(await request.text());
    if ((request.headers.get("if-match") ?? version) !== version) return new Response("changed", { status: 412 });
    likes = written;
    version = \`v\${likes}\`;
    report({ likes });
    return new Response("stored");
  };
};
`;

const backend = `import { defineServices } from "lightcone/services";
import { database } from "./parts/database.ts";

export const counterWith = (like: () => Promise<unknown>) =>
  defineServices({
    app: ({ report }) => async () => {
      await like();
      report(({ confirmed = 0 }) => ({ confirmed: confirmed + 1 }));
      return new Response("liked");
    },
    db: database,
  });
`;

const likes = `import { scripted, simulate, steady } from "lightcone/simulation";
import { counterWith } from "course/backend";

export const liking = (client: string) => ({ client, at: "app", operation: { method: "POST", path: "/like" } });

export const runOf = (like: () => Promise<unknown>, clients: string[] = []) =>
  simulate(counterWith(like), {
    nodes: ["app", "db"],
    model: steady({ latencyMs: 20 }),
    ...(clients.length > 0 && { workload: scripted(clients.map((client) => ({ ...liking(client), atMs: 1 })), { patienceMs: 9_000 }) }),
  });
`;

export const naive = (name = "like", first = "") => `async function ${name}() {${first}
  const likes = await (await fetch("http://db/likes")).json();
  await fetch("http://db/likes", { method: "PUT", body: String(likes + 1) });
}
`;

export const careful = (name = "like", afterRefusal = "") => `async function ${name}() {
  for (;;) {
    const read = await fetch("http://db/likes");
    const headers = { "if-match": read.headers.get("etag")!, "request-id": ${afterRefusal ? "crypto.randomUUID()" : '"1"'} };
    const body = String((await read.json()) + 1);
    if ((await fetch("http://db/likes", { method: "PUT", headers, body })).ok) return;${afterRefusal}
  }
}
`;

export const randomWait = "\n  await new Promise((resolve) => setTimeout(resolve, Math.random() * 500));";

const lesson = `---
title: Likes
summary: An update gets lost.
objectives: [Count every like.]
---

\`\`\`ts cell id=counter
${naive()}\`\`\`

\`\`\`ts cell id=game code=folded
import { liking, runOf } from "course/likes";

runOf(like).drawn({
  moves: { "Ann likes": liking("Ann"), "Bob likes": liking("Bob") },
  narrate: ({ node, from }) => (from ? \`\${node} hears from \${from}.\` : undefined),
  goal: {
    text: "Make a like disappear.",
    moves: 2,
    faults: {},
    horizonMs: 2_000,
    atEnd: ({ states }) => states.app?.confirmed > states.db?.likes,
    won: () => "Two likes were confirmed, but only one is counted.",
    missed: () => "Every confirmed like is counted.",
    solution: ["Ann likes", "Bob likes @20ms"],
    duty: { text: "A like must count.", play: ["Ann likes"], atEnd: ({ states }) => states.db?.likes === 1 },
    repair: { text: "Count every like.", cell: "counter", proof: "the-proof" },
  },
});
\`\`\`

## The proof

<Exercise id="count" title="Count every like">

Write \`myLike\`.

</Exercise>

<Takeaways>

- A write can undo another one.

</Takeaways>
`;

const test = `import { judge } from "lightcone/checkers/judge";
import { runOf } from "course/likes";

const _counted = () => runOf(myLike, ["Ann", "Bob"]).end.nodes[1]!.state?.likes;
judge({ "both likes count": () => _counted() === 2 || "A like is lost." });
`;

export const likesCourse = {
  "course.json": JSON.stringify({
    title: "Likes",
    description: "A counter.",
    parts: [{ title: "One", summary: "A counter.", lessons: [{ slug: "likes", path: "likes/lesson.mdx" }] }],
  }),
  "modules/parts/database.ts": database,
  "modules/backend.ts": backend,
  "modules/likes.ts": likes,
  "likes/lesson.mdx": lesson,
  "likes/exercises/count/start.ts": naive("myLike"),
  "likes/exercises/count/solution.ts": careful("myLike"),
  "likes/exercises/count/test.ts": test,
  "likes/repairs/game/wrong-random-wait.ts": `/** A wait only makes the race rarer. */\n${naive("like", randomWait)}`,
};
