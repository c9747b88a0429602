/**
 * A worker that hides nothing, for tests of the isolation. It runs the source of the last cell as the body of an async
 * function, with all globals of the browser, and reports what it returns or throws.
 */
type Task = { request: { chain: { source: string }[] } };

const AsyncFunction = (async () => {}).constructor as new (body: string) => () => Promise<unknown>;

async function outcome(source: string) {
  try {
    return `got ${await new AsyncFunction(source)()}`;
  } catch (error) {
    return `failed: ${String(error)}`;
  }
}

const run = async ({ data, ports: [port] }: MessageEvent<Task>) => {
  const text = await outcome(data.request.chain.at(-1)?.source ?? "");
  port?.postMessage({ type: "output", output: { kind: "value", text } });
  port?.postMessage({ type: "done", error: null, events: 0 });
};
addEventListener("message", function start(event) {
  if (event.ports.length === 0) return; // only a hint
  removeEventListener("message", start);
  void run(event);
});

export {};
