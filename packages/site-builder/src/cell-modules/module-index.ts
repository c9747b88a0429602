import { createHash } from "node:crypto";

/** The content of `generated/doors.json`, which lists the modules that cells can import. Its addresses are relative to that folder. */
export type ModuleIndex = { exports: string; entryPoints: Record<string, IndexedModule> };

type IndexedModule = {
  /** Only other modules import it. */
  isInner: boolean;
  /** Null if the sandbox has the code already, or does not need it. */
  code: string | null;
  /** The modules that the code imports. */
  imports?: readonly string[];
  sources: string;
  /** The modules that the sources import. */
  needs: readonly string[];
};

/** The hash in a generated file's address. The site's `src/generated.ts` computes the same one. */
export const hashOf = (content: string | Buffer) =>
  createHash("sha256").update(content).digest("hex").slice(0, 12);
