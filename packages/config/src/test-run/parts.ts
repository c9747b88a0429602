/** The parts of `npm test` and of `npm run test:full`, in the order in which they run. */
import { corePackages } from "../../layers.mjs";

export type Part = {
  readonly name: string;
  readonly covers: string;
  /** On two cores, with nothing cached. */
  readonly seconds: number;
  /** Nx runs each target in each of these projects that has it. */
  readonly projects: readonly string[];
  readonly targets: readonly string[];
  /** Each task uses all cores, so only one runs at a time. */
  readonly isSerial?: boolean;
};

export type Suite = {
  readonly command: string;
  /** Whether LIGHTCONE_DEEP is set. */
  readonly isDeep: boolean;
  readonly parts: readonly Part[];
};

const gates: Part = {
  name: "gates",
  covers: "format, lint, types, dead code and the public API",
  seconds: 110,
  projects: ["lightcone"],
  targets: ["lint", "typecheck", "knip", "api", "format"],
};

export const quick: Suite = {
  command: "npm test",
  isDeep: false,
  parts: [
    gates,
    {
      name: "core",
      covers: "the simulator, the checkers, the protocols and the diagrams",
      seconds: 115,
      projects: ["lightcone"],
      targets: ["test-core"],
    },
    {
      name: "platform",
      covers: "notebooks, the sandbox, components, grading and the commands",
      seconds: 215,
      projects: ["lightcone"],
      targets: ["test-platform"],
    },
    {
      name: "course",
      covers: "every lesson and lab, a sample of their pages, and the quick claims",
      seconds: 235,
      projects: ["lightcone", "site-e2e"],
      targets: ["lessons", "claims", "site", "sites"],
    },
    {
      name: "site",
      covers: "the main things that a reader does, in Chromium",
      seconds: 250,
      projects: ["site-e2e"],
      targets: ["e2e-quick"],
    },
  ],
};

export const full: Suite = {
  command: "npm run test:full",
  isDeep: true,
  parts: [
    gates,
    {
      name: "core",
      covers: "the simulator, the checkers and the diagrams, with many seeds",
      seconds: 550,
      projects: corePackages.filter((name) => name !== "protocols"),
      targets: ["test"],
      isSerial: true,
    },
    {
      name: "protocols",
      covers: "many random trials, and large explorations",
      seconds: 775,
      projects: ["protocols"],
      targets: ["test"],
    },
    {
      name: "platform",
      covers: "all tests of notebooks, the sandbox, components, grading and the commands",
      seconds: 1800,
      projects: ["lightcone"],
      targets: ["test-platform"],
    },
    {
      name: "course",
      covers: "every answer, planted bug and claim, and the pages",
      seconds: 780,
      projects: ["lightcone"],
      targets: ["again", "site"],
    },
    {
      name: "site",
      covers: "everything that a reader does, in Chromium",
      seconds: 1275,
      projects: ["site-e2e"],
      targets: ["e2e"],
    },
    {
      name: "lessons",
      covers: "every lesson and its slides, and the course on a plain host, in Chromium",
      seconds: 1420,
      projects: ["site-e2e"],
      targets: ["e2e-lessons", "e2e-published"],
    },
    {
      name: "engines",
      covers: "the site in all three engines, and every lesson's cells in Firefox and WebKit",
      seconds: 1150,
      projects: ["site-e2e"],
      targets: ["e2e-engines"],
    },
  ],
};
