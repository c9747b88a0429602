import { explore } from "lightcone/checkers";
import { fails, judge } from "lightcone/checkers/judge";
import { fileTransfer, timesCarried } from "lightcone/protocols/transfer";
import { type PictureOptions, simulate } from "lightcone/simulation";

const _longPath = ["A", "r1", "r2", "r3", "r4", "B"];
const _badLinks = { disk: 0.01, memory: 0.01, link: 0.2, router: 0.01 };
const _transfers = 100;

type _Copy = { damagedBy: readonly string[] };

const _picture: PictureOptions = {
  label: ({ type }) => type,
  narrate({ node, message, state }) {
    if (message?.type !== "File" || state["copy"] === null) return undefined;
    if ((message["copy"] as _Copy).damagedBy.length > 0)
      return `The file is already damaged when it is sent to ${node}.`;
    const [place] = (state["copy"] as _Copy).damagedBy;
    return place
      ? `The file is sent to ${node} intact, and then the ${place} damages it.`
      : `The file reaches ${node} intact.`;
  },
};

judge({
  "a damaged file is never accepted": () =>
    explore({ ...fileTransfer({ checks }), picture: _picture }, anyOrder),

  "the links carry the file at most 10 times on average": () => {
    const protocol = fileTransfer({ checks, faults: _badLinks });
    const carried = Array.from({ length: _transfers }, (_, i) =>
      timesCarried(simulate(protocol, { nodes: _longPath, model, seed: i + 1 })),
    );
    const average = carried.reduce((sum, times) => sum + times, 0) / _transfers;
    return average <= 10 || fails(`They carry it ${average.toFixed(1)} times.`, { reason: "expensive" });
  },

  "your list has at most two checks": () =>
    checks.length <= 2 || "Two checks are enough, but your list has more.",
});
