/**
 * Compiles cells in one realm, for runs in others. Only a text passes between them, so runs that share their code share
 * nothing else.
 */
import { parseTestId, rememberParsed, servicesModule } from "../analysis/index.ts";
import { instrumentLoops } from "./loops/count-rounds.ts";
import type { CellSource } from "./result.ts";
import { compileForServices, findImportedModules } from "./services.ts";
import { guardSharedVariables } from "./shared-variables.ts";
import { createPositionMapper } from "./source-map.ts";
import { transpile, type Transpiled } from "./transpile.ts";

/** `cells` has the order of the chain. `isAsync`: they are compiled for services. */
export type CompiledChain = { readonly isAsync: boolean; readonly cells: readonly Transpiled[] };

type Written = {
  readonly isAsync: boolean;
  readonly cells: readonly Pick<Transpiled, "code" | "cell" | "map">[];
};

/** A cell of this chain, with the code that runs. */
export function compileCell(cell: Transpiled, chain: readonly CellSource[], isAsync: boolean): Transpiled {
  const isAnswer = cell.id === parseTestId(chain.at(-1)?.id ?? "");
  const guarded = isAnswer ? guardSharedVariables(cell) : cell;
  return instrumentLoops(isAsync ? compileForServices(guarded, isAnswer) : guarded);
}

/** The field `compiled` for a request with this chain. It runs nothing. Undefined after an error, which the run reports. */
export function compileChain(chain: readonly CellSource[]): string | undefined {
  const transpiled = chain.map(transpile).flatMap((result) => (result.ok ? [result.transpiled] : []));
  if (transpiled.length < chain.length) return undefined;
  const isAsync = findImportedModules(transpiled).has(servicesModule);
  try {
    const cells = transpiled.map((each) => {
      const { code, cell, map } = compileCell(each, chain, isAsync);
      return { code, cell, map };
    });
    return JSON.stringify({ isAsync, cells } satisfies Written);
  } catch {
    return undefined;
  }
}

/** Reads what `compileChain` has written for this chain. Afterwards, nothing in this realm parses its cells. */
export function readCompiledChain(chain: readonly CellSource[], text: string): CompiledChain {
  const written = JSON.parse(text) as Written;
  const cells = chain.map(({ id, source }, place) => {
    const { code, cell, map } = written.cells[place]!;
    rememberParsed(source, { ok: true, cell });
    return { id, source, code, cell, map, placeOf: createPositionMapper(code, map) };
  });
  return { isAsync: written.isAsync, cells };
}
