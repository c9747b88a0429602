import { explore } from "lightcone/checkers";
import { fails, judge, overInputs, overSeeds } from "lightcone/checkers/judge";
import { textStream } from "lightcone/protocols/tcp";
import { asynchronous, links, systemModel } from "lightcone/simulation";

type _Parts = readonly (readonly [seq: number, letters: string])[];
const _heard = (...parts: _Parts) =>
  parts.map(([seq, letters]) => ({ seq, letters })).reduce(receive, { text: "", early: [] });
const _after = (...parts: _Parts) => _heard(...parts).text;

const _stream = (text?: string): ReturnType<typeof textStream> => ({
  ...textStream(receive, text),
  picture: {
    label: ({ type, seq, letters }) => (type === "Ack" ? "got it" : `${seq}: “${letters}”`),
    narrate: ({ message, before }) =>
      message?.type === "Part" &&
      `B expects position ${String(before!.text).length}, and receives “${message.letters}” for position ${message.seq}.`,
  },
});

/** Which kind of part leads to a wrong text. */
const _whyGarbled = () => (_after([6, "there "]) === "" ? "old letters" : "an early part");

judge({
  "B always has a prefix of the text, and eventually has all of it, in 200 executions": () =>
    overSeeds(_stream(), rough, {
      count: 200,
      wrong({ violations: [violation], unreached: [unreached] }) {
        if (violation) return fails(`“${violation.property}” is violated`, { reason: _whyGarbled() });
        return unreached
          ? fails("The run ends, and B still doesn't have the whole text", { reason: unreached })
          : null;
      },
    }),

  "B always has a prefix of a short text, in every order of events, with one lost and one repeated message":
    () =>
      explore(_stream("Attack at dawn."), {
        nodes: 2,
        model: systemModel({ timing: asynchronous(), links: links({ loss: 0, duplication: 0 }) }),
        bounds: { timeouts: 2, losses: 1, duplicates: 1 },
      }),

  "a part that came early does not have to be sent again": () => {
    const text = _after([6, "there "], [12, "you"], [0, "Hello "]);
    const isKept = _heard([6, "there "]).early.length > 0;
    return (
      text === "Hello there you" ||
      fails(`After “there ”, “you” and “Hello ”, in this order, B has “${text}”.`, {
        reason: isKept ? "not used" : "not kept",
      })
    );
  },

  "a part may begin with letters that B already has when it arrives": () => {
    const text = _after([0, "Hello "], [3, "lo there"]);
    return text === "Hello there" || `After “Hello ” and “lo there” B has “${text}”.`;
  },

  "parts may overlap and arrive in any order": () =>
    overInputs(
      _after,
      (pick) => {
        const sent = "to be or not to be, that is the question";
        const drawn = pick.list(1, 30, () => {
          const seq = pick.integer(0, sent.length - 1);
          return [seq, sent.slice(seq, seq + pick.integer(1, 12))] as const;
        });
        // A receiver may keep only one part for each position, because A repeats missing letters.
        const parts = [...new Map(drawn)];
        const gap = [...sent].findIndex(
          (_, at) => !parts.some(([seq, { length }]) => seq <= at && at < seq + length),
        );
        const expected = gap < 0 ? sent : sent.slice(0, gap);
        return {
          args: parts,
          story: `B receives ${parts.map(([seq, letters]) => `“${letters}” at ${seq}`).join(", then ")}.`,
          check: (text) => text === expected || `It has “${text}” instead of “${expected}”.`,
        };
      },
      { count: 500 },
    ),

  "parts that arrive in their order do not pile up in early": () => {
    const { text, early } = _heard([0, "Hello "], [6, "there "], [12, "you"]);
    return (
      !early.some(({ seq }) => seq === 0) ||
      `After three parts in their order, B has “${text}”, and early still lists the first one.`
    );
  },
  "hundreds of early parts are all kept, and leave early once B has used them": () =>
    overInputs(
      (count: number) => _heard(...Array.from({ length: count }, (_, i) => [(i + 1) % count, "a"] as const)),
      (pick) => {
        const count = pick.integer(2, 300);
        return {
          args: [count],
          story: `A sends ${count} parts of one letter each, and the first one arrives last.`,
          check({ text, early }) {
            if (text.length !== count)
              return fails(`B's text then has the length ${text.length}.`, { reason: "dropped" });
            return (
              early.length <= 1 ||
              fails(`B has the whole text, but early still lists ${early.length} parts.`, {
                reason: "piles up",
              })
            );
          },
        };
      },
      { count: 20 },
    ),
  "an early part is kept, however far ahead it is": () =>
    overInputs(
      (seq: number) => _heard([seq, "!"]),
      (pick) => {
        const seq = pick.integer(1, 100_000);
        return {
          args: [seq],
          story: `The first part that arrives begins at position ${seq}.`,
          check: ({ early }) =>
            early.length > 0 || fails("B doesn't list it in early.", { reason: "dropped" }),
        };
      },
      { count: 20 },
    ),
});
