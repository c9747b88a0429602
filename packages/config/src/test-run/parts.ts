/** The parts of the checks, in the order in which they run. The scripts in package.json choose among them. */
import { corePackages } from "../../layers.mjs";

export type Part = {
  readonly name: string;
  readonly covers: string;
  /** Nx runs each target in each of these projects that has it. The default is all projects. */
  readonly projects?: readonly string[];
  readonly targets: readonly string[];
  /** Each task uses all cores, so only one runs at a time. */
  readonly isSerial?: boolean;
  readonly needsGit?: boolean;
  readonly needsBrowser?: boolean;
};

export type Suite = {
  readonly command: string;
  /** Whether LIGHTCONE_DEEP is set. */
  readonly isDeep: boolean;
  readonly parts: readonly Part[];
  /** The parts that run if none is named. */
  readonly defaults: readonly string[];
};

const lint: Part = {
  name: "lint",
  covers: "format, lint, dead code, the public API and the rules of the repository",
  projects: ["lightcone"],
  targets: ["format", "lint", "knip", "api", "test-repository"],
  needsGit: true,
};

const typecheck: Part = {
  name: "typecheck",
  covers: "the types of the sources",
  projects: ["lightcone"],
  targets: ["typecheck"],
};

const gates: Part = {
  ...lint,
  name: "gates",
  covers: "lint and typecheck, side by side",
  targets: [...typecheck.targets, ...lint.targets],
};

export const quick: Suite = {
  command: "npm test",
  isDeep: false,
  defaults: ["core", "platform", "smoke"],
  parts: [
    lint,
    typecheck,
    gates,
    {
      name: "core",
      covers: "unit tests of the simulator, the checkers, the protocols and the diagrams",
      projects: ["lightcone"],
      targets: ["test-core"],
    },
    {
      name: "platform",
      covers: "unit tests of notebooks, components, grading and the commands",
      projects: ["lightcone"],
      targets: ["test-platform"],
    },
    {
      name: "smoke",
      covers: "four main lessons, and a new course through `check` and `grade`",
      projects: ["lightcone"],
      targets: ["main-lessons", "test-smoke"],
    },
    {
      name: "integration",
      covers: "the tests that start a process, compile a course, or read the course or the manual",
      targets: ["test-integration", "test-content", "test-manual"],
    },
    {
      name: "content",
      covers: "four main lessons, and the tests that read the course or the manual",
      projects: ["lightcone"],
      targets: ["main-lessons", "test-content", "test-manual"],
    },
    {
      name: "course",
      covers: "every lesson and lab, a sample of their pages, and the quick claims",
      projects: ["lightcone"],
      targets: ["lessons", "claims", "render-pages"],
    },
    {
      name: "browser",
      covers: "the sandbox, the editors and other components, in Chromium",
      targets: ["test-browser", "sites"],
      needsBrowser: true,
    },
    {
      name: "site",
      covers: "the main things that a reader does, in Chromium",
      projects: ["site-e2e"],
      targets: ["e2e-quick"],
      needsBrowser: true,
    },
  ],
};

const deepParts: readonly Part[] = [
  gates,
  {
    name: "core",
    covers: "the simulator, the checkers and the diagrams, with many seeds",
    projects: corePackages.filter((name) => name !== "protocols"),
    targets: ["test"],
    needsBrowser: true,
    isSerial: true,
  },
  {
    name: "protocols",
    covers: "many random trials, and large explorations",
    projects: ["protocols"],
    targets: ["test"],
    needsBrowser: true,
  },
  {
    name: "platform",
    covers: "all tests of notebooks, the sandbox, components, grading and the commands",
    projects: ["lightcone"],
    targets: ["test-platform-deep"],
    needsGit: true,
    needsBrowser: true,
  },
  {
    name: "course",
    covers: "every answer, planted bug and claim, and the pages",
    projects: ["lightcone"],
    targets: ["again", "render-pages"],
  },
  {
    name: "site",
    covers: "everything that a reader does, in Chromium",
    projects: ["site-e2e"],
    targets: ["e2e"],
    needsBrowser: true,
  },
  {
    name: "lessons",
    covers: "every lesson and its slides, and the course on a plain host, in Chromium",
    projects: ["site-e2e"],
    targets: ["e2e-lessons", "e2e-published"],
    needsBrowser: true,
  },
  {
    name: "engines",
    covers: "the site in all three engines, and every lesson's cells in Firefox and WebKit",
    projects: ["site-e2e"],
    targets: ["e2e-engines"],
    needsBrowser: true,
  },
];

export const full: Suite = {
  command: "npm run test:full",
  isDeep: true,
  defaults: deepParts.map(({ name }) => name),
  parts: deepParts,
};
