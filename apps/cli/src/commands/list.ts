import { command, noMore } from "../command.ts";

export const list = command({
  name: "list",
  about:
    "The ids of everything that comes with Lightcone. course.json names lessons and labs by their slugs, and its assignments name exercises and stages.",
  usage: { list: "lists the lessons, exercises and labs that come with Lightcone" },
  options: {},
  read: ({ positionals }) => noMore(positionals),
  run: async (_, call) => (await import("../courses/list-built-in.ts")).listBuiltIn(call),
});
