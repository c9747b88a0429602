import { code, type Template, text } from "./blocks.ts";

export const services: Template = {
  id: "services",
  description: "Write async code with fetch, a timeout and a retry, and lose one answer.",
  notebook: {
    title: "Services with a retry",
    blocks: [
      text(`
Ann books the last seat of a concert. Each function below starts one node, and the node's name is its host name in
\`fetch\`. A service that answers requests returns a handler. \`report\` gives facts to the properties and to the picture.
`),
      code(
        "booking",
        "A phone and a box office",
        `
import { defineServices } from "lightcone/services";

const book = (name: string) =>
  fetch("http://office/seat", { method: "POST", body: name, signal: AbortSignal.timeout(200) });

const booking = defineServices(
  {
    async phone({ report }) {
      for (let attempt = 1; attempt <= 3; attempt++) {
        try {
          const response = await book("Ann");
          return report({ told: await response.text() });
        } catch {
          report({ timeouts: attempt });
        }
      }
    },

    office({ report }) {
      let owner: string | null = null;
      return async (request) => {
        const name = await request.text();
        if (owner !== null) return new Response("Sold out", { status: 409 });
        owner = name;
        report({ owner });
        return new Response("Booked");
      };
    },
  },
  {
    startDate: "2025-01-15",
    always: {
      "Ann is not turned away from her own seat": ([phone, office]) =>
        !(phone!.state.told === "Sold out" && office!.state.owner === "Ann"),
    },
  },
);
`,
      ),
      text(`
The network loses the first answer. The phone times out and tries again, but by then the seat is taken: by Ann.
`),
      code(
        "lost-answer",
        "One lost answer",
        `
import { drop, lossy, simulate, synchronous, systemModel } from "lightcone/simulation";

const model = systemModel({ timing: synchronous({ deltaMs: 40 }), links: lossy({ probability: 0 }) });

simulate(booking, { nodes: ["phone", "office"], model, faults: [drop("office", "phone", { nth: 1 })] });
`,
      ),
      text(`
**Try it.** Change the office so that a repeated request gets the same answer as the first one. Then click a message or a
node in the picture to add more faults.
`),
    ],
  },
};
