import { fails, judge } from "lightcone/checkers/judge";

/** The messages to the reader's server are delayed at different moments, for different times. */
const _histories = [0, 40, 80, 120].flatMap((lateMs) =>
  [300, 315, 330].map((atMs) => watchReader(fresh, lateMs, atMs)),
);

const _onlyReads = fresh.every(({ f }) => ["get", "exists", "children", "sync"].includes(f));

judge({
  "the last operation reads /x": () => {
    const last = fresh.at(-1);
    return (
      (last?.f === "get" && last.path === "/x") ||
      fails("The last operation does not return the value of /x.", { reason: last?.f ?? "nothing" })
    );
  },

  "no operation changes the tree": () => _onlyReads || "One of the operations writes to the tree.",

  "if the last operation is a read, it is never outdated, however long the messages are delayed": () => {
    if (fresh.at(-1)?.f !== "get") return true; // reported by the first check
    const shows = _histories.find((history) => judged(history).verdict.kind !== "ok");
    if (!shows) return true;
    // The picture takes Ann for the only writer, and every answer for a value of /x.
    if (!_onlyReads || Object(fresh.at(-1)).path !== "/x")
      return "A read doesn't return the latest value that the other client wrote to /x.";
    return fails("A read returned an outdated value.", { shows, checked: judged(shows) });
  },
});
