import { fails, judge } from "lightcone/checkers/judge";
import { runSchedule } from "lightcone/protocols/isolation";

const _deputies = { Ann: "ben", Ben: "cem", Cem: "ann" };
const _outcome = () => runSchedule(onCall, { level: "snapshot isolation" });

judge({
  "each doctor runs the same program as before": () => {
    const { rows } = _outcome().steps;
    const changed = Object.entries(_deputies).find(([doctor, deputy]) => {
      const own = doctor.toLowerCase();
      const steps = rows.filter(([who]) => who === doctor).map(([, step]) => step);
      return steps.join("; ") !== `read ${own}, ${deputy}; write ${own} = 0 if ${deputy} = 1; commit`;
    });
    if (changed) return `The steps of ${changed[0]} have changed.`;
    return rows.every(([who]) => who === "end" || who in _deputies) || "There is a fourth client.";
  },
  "all three doctors leave": () => {
    const { final } = _outcome();
    const staying = Object.keys(_deputies).find((doctor) => final[doctor.toLowerCase()] !== 0);
    return !staying || fails(`${staying} is still on call.`, { reason: staying });
  },
  "each doctor sees the deputy still on call": () => {
    const reads = _outcome().steps.rows.filter(([, step]) => step.startsWith("read"));
    return (
      reads.every(([, , result]) => !result.includes("= 0")) ||
      "A doctor reads a 0, and so already sees that another one has left."
    );
  },
});
