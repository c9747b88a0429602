/** Prints every cached task, and the tasks of each group, as JSON. It runs in a process of its own, because Nx changes global state. */
import { HashPlanInspector } from "nx/src/hasher/hash-plan-inspector";
import { createProjectGraphAsync } from "nx/src/project-graph/project-graph";
import { createTaskGraph } from "nx/src/tasks-runner/create-task-graph";

const graph = await createProjectGraphAsync();
const inspector = new HashPlanInspector(graph);
await inspector.init();

const tasks = Object.values(graph.nodes).flatMap(({ name: project, data: { root, targets = {} } }) =>
  Object.entries(targets)
    .filter(([, { cache }]) => cache)
    .map(([target, { options, metadata }]) => {
      const id = `${project}:${target}`;
      const inputsOfTasks = inspector.inspectTaskInputs({ project, target });
      const { files, runtime } = inputsOfTasks[id]!;
      return {
        id,
        command: options.command ?? metadata?.["scriptContent"],
        folder: options.command === undefined ? root : (options.cwd ?? "."),
        files,
        runtime,
        runsAfter: Object.keys(inputsOfTasks).filter((other) => other !== id),
      };
    }),
);

const groups = ["gates", "check", "full"].map((group) => {
  const taskGraph = createTaskGraph(graph, {}, ["lightcone"], [group], undefined, {});
  return [group, Object.keys(taskGraph.tasks)];
});
console.log(JSON.stringify({ cached: tasks, groups: Object.fromEntries(groups) }));
