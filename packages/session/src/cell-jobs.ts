/** The jobs of a lesson or a notebook: a cell runs with the cells that it depends on. */
import type { LessonCell } from "@lightcone/mdx";
import { parseTestId } from "@lightcone/cells/exercises";
import { createInputCell } from "@lightcone/cells/inputs";
import type { CellResult } from "./result.ts";
import { isLocked } from "./accepted.ts";
import { isExpected, outsideScenery, withFirstChange } from "./blame.ts";
import { chainFor, chainShown, type Notebook, type WrittenOrder } from "./chain.ts";
import { sourcesAsWritten, sourcesSeenBy, withoutEdit } from "./environment.ts";
import { findPattern } from "./find-pattern.ts";
import { missingAnswer } from "./graded.ts";
import type { Lesson } from "./lesson.ts";
import { drawnRun } from "./lesson-state.ts";
import { asSeenBy, withNodeMemory } from "./named-scene.ts";
import { cannotRepeat, explain, failure, type Jobs, type RunnerParts } from "./runner.ts";
import { runSetAside } from "./shown-output.ts";
import type { Store } from "./store.ts";
import { writtenOrderOf } from "./written-order.ts";

/**
 * A notebook changes the list `cells`, so a cell may be gone when its turn comes. Every job loads the packages of all
 * cells, so that the worker waiting for the next run already has them.
 */
export function cellJobs(
  cells: readonly LessonCell[],
  store: Store,
  parts: RunnerParts,
  lesson: Pick<Lesson, "ancestors" | "fitsTogether" | "exercises"> = {},
): Jobs<Notebook | WrittenOrder> {
  const cellOf = (id: string) => cells.find((cell) => cell.id === id);
  const exerciseOf = (test: string) => lesson.exercises?.find(({ id }) => id === parseTestId(test));
  function describeOpponent(cell: string) {
    const baseline = exerciseOf(cell)?.baseline;
    return baseline && { opponent: { baseline } };
  }
  return {
    tools: async (sources) => writtenOrderOf(lesson, sources) ?? parts.notebook(),
    run(id) {
      const cell = cellOf(id);
      if (cell === undefined || isLocked(store.get(), id)) return null;
      const { seed, budget, sharesData } = cell;
      const seen = sourcesSeenBy(cells, store.get(), id);
      const sources = runSetAside(store.get(), id) === null ? seen : seen.map(withoutEdit);
      const own = sources.filter((source) => source.id === id);
      if (own.length === 0) return null;
      return {
        sources,
        own,
        async perform(execute, notebook) {
          const { cells: chain, error, edits } = chainFor(notebook, sources, id);
          const endWith = (result: CellResult) => {
            if (result.error === null || parseTestId(id) !== null || isExpected(result.error, cell))
              return { result, chain, edits };
            const visible = outsideScenery(asSeenBy(store.get(), id), cells, edits, result.error);
            return {
              result: { ...result, error: withFirstChange(store.get(), edits, visible) },
              chain,
              edits,
            };
          };
          if (error !== null) return { ...endWith(failure(id, error)), isBarred: true };
          const missing = missingAnswer(store.get(), id, chain);
          if (missing !== null) return { result: failure(id, missing), chain };
          const request = { chain: withNodeMemory(store.get(), chain), seed, budget };
          const result = await execute({
            ...request,
            ...describeOpponent(id),
            ...(sharesData && { sharesData }),
            ...(edits.length > 0 && { listsHandlerErrors: true }),
          });
          const known = exerciseOf(id)?.probes;
          const pattern =
            known &&
            (await findPattern(result, known, (probes) => execute({ ...request, opponent: { probes } })));
          return { ...endWith(await explain(result, chain, sources)), ...(pattern && { pattern }) };
        },
      };
    },
    repeat(id, _, values = {}) {
      const state = store.get(); // the question is about the picture that the reader sees now
      const last = state.cells[id] && drawnRun(state.cells[id].run);
      return {
        sources: [
          ...sourcesAsWritten(cells, asSeenBy(state, id)),
          ...(last?.phase === "ended" ? last.chain : []),
        ],
        sharesWorker: parseTestId(id) === null,
        async perform(execute, notebook) {
          const cell = cellOf(id);
          const chain = cell && chainShown(notebook, cells, state, id);
          if (!cell || !chain?.length) return cannotRepeat;
          const missing = missingAnswer(store.get(), id, chain);
          if (missing !== null) return `${missing.message} ${missing.hint}`;
          const withValues = chain.map((source) => {
            const input = state.inputs[source.id];
            return input && Object.hasOwn(values, input.name)
              ? createInputCell(input, values[input.name])
              : source;
          });
          const { seed, budget } = cell;
          return execute({ chain: withNodeMemory(state, withValues), seed, budget, ...describeOpponent(id) });
        },
      };
    },
  };
}
