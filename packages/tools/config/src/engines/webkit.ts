/** WebKitGTK through the W3C WebDriver protocol, which is JSON over HTTP. */
import { request } from "node:http";
import { json } from "node:stream/consumers";
import { ownHosts } from "./dead-end.ts";
import { callOf, type Driver, hangMs, type Key, type Point, resultOf, viewport } from "./driver.ts";
import { startWebKitServer, type WebKitServer } from "./webkit-processes.ts";

/** From the table "Keyboard actions" of the WebDriver specification. */
const codes: Readonly<Record<string, string>> = {
  Alt: "\uE00A",
  ArrowDown: "\uE015",
  ArrowLeft: "\uE012",
  ArrowRight: "\uE014",
  ArrowUp: "\uE013",
  Backspace: "\uE003",
  Control: "\uE009",
  End: "\uE010",
  Enter: "\uE006",
  Escape: "\uE00C",
  Home: "\uE011",
  Meta: "\uE03D",
  Shift: "\uE008",
  Tab: "\uE004",
} satisfies Record<Key, string>;

export async function startWebKit(proxyPort: number): Promise<Driver> {
  const server = await startWebKitServer();
  try {
    const session = await openSession(server, proxyPort);
    const post = <Value = void>(path: string, body: object = {}) =>
      send<Value>(server, "POST", session + path, body);
    const pointer = (...actions: object[]) =>
      post("/actions", { actions: [{ type: "pointer", id: "mouse", actions }] });
    const keyboard = (actions: object[]) =>
      post("/actions", { actions: [{ type: "key", id: "keys", actions }] });
    const evaluate: Driver["evaluate"] = async (run, ...values) =>
      resultOf(await post("/execute/sync", { script: `return ${callOf(run, values)}`, args: [] }));
    const errors: string[] = [];
    const collect = async () => void errors.push(...(await evaluate(heardErrors)));
    const initScripts = new Set<() => void>();
    const navigate = async (path: string, body?: object) => {
      await collect();
      await post(path, body);
      for (const run of initScripts) await evaluate(run);
      await collect();
    };
    await post("/window/rect", { width: viewport.width, height: viewport.height + toolbarHeight });
    return {
      engine: "webkit",
      open: (url) => navigate("/url", { url }),
      reload: () => navigate("/refresh"),
      async addInitScript(run) {
        initScripts.add(run);
        return async () => void initScripts.delete(run);
      },
      evaluate,
      moveTo: (point) => pointer(moveTo(point)),
      clickAt: (point) =>
        pointer(moveTo(point), { type: "pointerDown", button: 0 }, { type: "pointerUp", button: 0 }),
      type: (text) => keyboard([...text].flatMap((letter) => chord([letter === "\n" ? "Enter" : letter]))),
      press: (...keys) => keyboard(chord(keys)),
      takeErrors: () => collect().then(() => errors.splice(0)),
      async close() {
        try {
          await send(server, "DELETE", session);
        } catch (error) {
          if (!server.browserGone.aborted) throw error; // on a busy machine, the answer may come long after the end
        } finally {
          await server.stop();
        }
      },
    };
  } catch (error) {
    await server.stop();
    throw error;
  }
}

const toolbarHeight = 38;

/** Runs in the page, because the protocol reports no errors. The first call begins to listen. */
function heardErrors(): string[] {
  type Heard = { readonly message?: string; readonly reason?: unknown; readonly violatedDirective?: string };
  const page = globalThis as unknown as {
    lightconeErrors?: string[];
    addEventListener(type: string, hear: (event: Heard) => void): void;
  };
  if (page.lightconeErrors !== undefined) return page.lightconeErrors.splice(0);
  const errors: string[] = (page.lightconeErrors = []);
  for (const type of ["error", "unhandledrejection", "securitypolicyviolation"])
    page.addEventListener(type, (event) =>
      errors.push(`${type}: ${event.message ?? event.violatedDirective ?? String(event.reason)}`),
    );
  console.error = (...parts: unknown[]) => void errors.push(parts.join(" "));
  return [];
}

/**
 * Starts the browser, and returns the path of its session. The browser gets its proxy as arguments, because the standard
 * capability `noProxy` makes WebKitGTK 2.50 follow an invalid pointer, and sometimes crash while it starts.
 */
async function openSession(server: WebKitServer, proxyPort: number): Promise<string> {
  const proxy = [`--proxy=http://127.0.0.1:${proxyPort}`, ...ownHosts.map((host) => `--ignore-host=${host}`)];
  const alwaysMatch = {
    "webkitgtk:browserOptions": { args: ["--automation", ...proxy] },
    timeouts: { script: hangMs, pageLoad: hangMs },
  };
  const { sessionId } = await send<{ sessionId: string }>(server, "POST", "/session", {
    capabilities: { alwaysMatch },
  });
  return `/session/${sessionId}`;
}

const moveTo = ({ x, y }: Point) => ({
  type: "pointerMove",
  duration: 0,
  x: Math.round(x),
  y: Math.round(y),
});

function chord(keys: readonly string[]): object[] {
  const values = keys.map((key) => codes[key] ?? key);
  return [
    ...values.map((value) => ({ type: "keyDown", value })),
    ...values.reverse().map((value) => ({ type: "keyUp", value })),
  ];
}

/** Sends one command. `fetch` would give up after five minutes without an answer. */
function send<Value>(server: WebKitServer, method: string, path: string, body: object = {}): Promise<Value> {
  const { browserGone: signal } = server;
  return new Promise((resolve, reject) => {
    const text = method === "POST" ? JSON.stringify(body) : "";
    const headers = { "Content-Type": "application/json", "Content-Length": Buffer.byteLength(text) };
    request(server.url + path, { method, headers, signal, agent: false }, (response) => {
      json(response).then((answer) => {
        const { value } = answer as { value: Value & { error?: string; message?: string } };
        if (response.statusCode === 200) resolve(value);
        else reject(new Error(`WebKit refused ${method} ${path}: ${value.error}: ${value.message}`));
      }, reject);
    })
      .on("error", (error) =>
        reject(signal.aborted ? new Error(`WebKit ended before it answered ${method} ${path}.`) : error),
      )
      .end(text);
  });
}
