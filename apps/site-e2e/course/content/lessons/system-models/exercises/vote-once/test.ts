import { explore } from "lightcone/checkers";
import { judge } from "lightcone/checkers/judge";
import { asynchronous, systemModel } from "lightcone/simulation";

const _calm = systemModel({ timing: asynchronous({ medianMs: 20 }) });

judge({
  "a node that has not voted votes for the first that asks": () => grants(null, "B") || "It keeps its vote.",

  "a node that has voted for B refuses C": () => !grants("B", "C") || "It votes a second time.",

  "at most one of three nodes leads, in every order of events": () =>
    explore(election(grants, wins), { nodes: 3, model: _calm }),
});
