import { explore } from "lightcone/checkers";
import { fails, judge, overInputs, overSeeds } from "lightcone/checkers/judge";
import { workQueue } from "lightcone/protocols/transfer";
import { links, synchronous, systemModel } from "lightcone/simulation";

const _queue: ReturnType<typeof workQueue> = {
  ...workQueue(work),
  label: ({ type, id }) => (type === "Job" ? `job ${id}` : `job ${id} is done`),
};
const _lossy = systemModel({ timing: synchronous({ deltaMs: 20 }), links: links({ loss: 0.3 }) });

/** The count after this job, if job 7 was counted before. */
const _countAfter = (id: number) => work({ count: 1, done: [7] }, { id }, "A")[0].count;

function _countOf(ids: number[], earlier: number[] = []) {
  let worker: Parameters<typeof work>[0] = { count: earlier.length, done: earlier };
  for (const id of ids) [worker] = work(worker, { id }, "A");
  return worker.count;
}

judge({
  "right after job 7, the worker counts job 3 or job 9, but not job 7 again": () => {
    if (_countAfter(7) !== 1) return fails("Job 7 was counted, and is counted again.", { reason: "again" });
    const missed = [3, 9].find((id) => _countAfter(id) !== 2);
    return (
      !missed || fails(`After job 7, the worker does not count job ${missed}.`, { reason: "not at all" })
    );
  },

  "in short runs, every finished job is counted, wherever the worker crashes, if no job is repeated": () =>
    explore(_queue, { ...anyCrash, bounds: { ...anyCrash.bounds, timeouts: 0 }, liveness: false }),

  "in short runs, every job is counted once, wherever the worker crashes, even if jobs are repeated": () =>
    explore(_queue, { ...anyCrash, liveness: false }),

  "in 50 executions with lost messages, all jobs are eventually finished": () =>
    overSeeds(_queue, { nodes: anyCrash.nodes, model: _lossy }, { count: 50 }),

  "the count is right if up to 40 jobs arrive in any order, and one is repeated": () =>
    overInputs(_countOf, (pick) => {
      const spacing = pick.oneOf([1, pick.integer(1, 100_000)]);
      const jobs = pick.list(1, 40, (place) => spacing * (place + pick.integer(1, 200)));
      const ids = [...jobs, pick.oneOf(jobs)];
      const { size } = new Set(ids);
      return {
        args: [ids],
        story: `The worker gets the jobs ${ids.join(", ")}.`,
        check: (count) => count === size || `Its count is ${count} instead of ${size}.`,
      };
    }),
  "a job is counted once, even if it is repeated up to 1,200 jobs later": () =>
    overInputs(
      _countOf,
      (pick) => {
        const jobs = pick.integer(1, 1_200);
        const repeated = pick.integer(1, jobs);
        return {
          args: [[...Array.from({ length: jobs }, (_, place) => place + 1), repeated]],
          story: `The worker gets the jobs 1 to ${jobs}, and then job ${repeated} again.`,
          check: (count) => count === jobs || `Its count is ${count} instead of ${jobs}.`,
        };
      },
      { count: 60 },
    ),
  "a worker that has counted 60,000 jobs still recognizes the first one": () => {
    const earlier = Array.from({ length: 60_000 }, (_, place) => place + 1);
    const count = _countOf([60_001, 1, 60_001], earlier);
    return (
      count === 60_001 ||
      `After the jobs 1 to 60,000, the worker gets the jobs 60,001, 1 and 60,001. Its count is ${count} instead of 60001.`
    );
  },
});
