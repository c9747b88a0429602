/** The author's server shows private things only to a browser with the token. Stand-ins replace the compiled site and the build. */
import { once } from "node:events";
import { get, type IncomingMessage, type OutgoingHttpHeaders } from "node:http";
import { text } from "node:stream/consumers";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import type { CourseList } from "@lightcone/mdx/load";
import { createToken } from "./access.ts";
import type { Served } from "./local-server.ts";
import { serveCourse, type ServedCourse } from "./serve-course.ts";
import { serveFront } from "./serve-front.ts";

const builds = vi.hoisted(() => ({ begun: 0, open: 0, fails: false }));

vi.mock("sirv", () => ({
  default: (folder: string) => (request, response, next) =>
    folder === "own modules" && request.url === "/generated/doors.json"
      ? response.end("secret module")
      : next(),
}));
vi.mock("../cell-modules/course-modules.ts", () => ({
  openCourseModules: () => ({ root: "own modules", close() {} }),
}));
vi.mock("../html/finish-page.ts", () => ({ finishPage: (html: string) => ({ html, policy: "" }) }));
vi.mock("../render/renderer.ts", () => ({
  requireCompiledSite() {},
  startRenderer: async () => ({
    async render(path: string) {
      if (path === "/broken/") throw new Error("a secret mistake");
      const body = Buffer.from(path === "/mistakes.json" ? '"secret"' : "<head></head>secret");
      return { status: 200, type: "text/html", location: null, headers: new Headers(), body };
    },
    async close() {},
  }),
}));
vi.mock("./preview.ts", () => ({
  async openPreview() {
    if (builds.fails) throw new Error("a secret mistake");
    const number = ++builds.begun;
    builds.open++;
    return { answer: (_, response) => response.end(`Build ${number}`), close: () => builds.open-- };
  },
}));

const token = createToken();
let served: ServedCourse;
let cookie: string;
beforeEach(async () => {
  Object.assign(builds, { begun: 0, open: 0, fails: false });
  served = await serveCourse({ live: true, token, answerBlock: vi.fn() });
  cookie = await signIn(served);
});
afterEach(() => served.close());

async function request(path: string, headers: OutgoingHttpHeaders = {}, { port }: Served = served) {
  const [response] = await once(get({ host: "127.0.0.1", port, path, headers, agent: false }), "response");
  return response as IncomingMessage;
}
const read = (...args: Parameters<typeof request>) => request(...args).then(text);

async function signIn(server: Served & { authorUrl: string }) {
  const { headers } = await request(`/${new URL(server.authorUrl).search}`, {}, server);
  return headers["set-cookie"]![0]!.split(";")[0]!;
}

test("the token leaves the address, and becomes a lasting cookie that scripts cannot read", async () => {
  const { statusCode, headers } = await request(`/lessons/a/?variant=3&token=${token}`);
  expect([statusCode, headers.location]).toEqual([303, "/lessons/a/?variant=3"]);
  expect(headers["set-cookie"]).toEqual([expect.stringMatching(/; Max-Age=\d{8}; HttpOnly; SameSite=Lax$/)]);
  expect((await request(`/.//other.example/?token=${token}`)).headers.location).toBe("/other.example/");
});

test.each(["", "%", createToken()])("a wrong token sets no cookie (%#)", async (wrong) => {
  const { headers } = await request(`/?token=${wrong}`);
  expect([headers.location, headers["set-cookie"]]).toEqual(["/", undefined]);
});

const privateRequests = [
  ["/lessons/a/", {}],
  ["/lessons/a/", { rsc: "1" }],
  ["/broken/", {}],
  ["/mistakes.json", {}],
  ["/generated/doors.json", {}],
  ["/_next/static/missing.js", {}],
] as const;

test.each([
  ["no cookie", () => ({})],
  ["a wrong cookie", () => ({ cookie: cookie.replace(token, createToken()) })],
  ["an empty cookie", () => ({ cookie: cookie.replace(token, "") })],
  ["another host", () => ({ cookie, host: "tunnel.example" })],
  ["another port", () => ({ cookie, host: "localhost:1" })],
  ["a forwarded host", () => ({ cookie, "x-forwarded-host": "tunnel.example" })],
  ["a proxy", () => ({ cookie, forwarded: "host=tunnel.example" })],
])("a visitor with %s gets only the build", async (_, guest) => {
  for (const [path, headers] of privateRequests) {
    expect(await read(path, { ...headers, cookie })).toContain("secret");
    expect(await read(path, { ...headers, ...guest() })).toBe("Build 1");
  }
  expect(await read("/lightcone/messages", guest())).toBe("Build 1");
  expect(await read("/lightcone/blocks", guest())).toContain("has printed, including its token");
});

test("the cookie works after a restart, and beside that of another course", async () => {
  const other = await serveCourse({ live: true });
  onTestFinished(other.close);
  const otherCookie = await signIn(other);
  expect(otherCookie.split("=")[0]).not.toBe(cookie.split("=")[0]);
  await served.close();
  served = await serveCourse({ live: true, token });
  const both = { cookie: `${otherCookie}; ${cookie}` };
  for (const server of [served, other]) expect(await read("/", both, server)).toContain("secret");
  expect(await read("/", { cookie }, other)).toBe("Build 1");
});

test("the front page of several courses passes on a guest as a guest, and hides its mistakes", async () => {
  const readList = vi.fn(async () => ({ courses: [{ name: "first" }] }) as unknown as CourseList);
  const front = await serveFront({ port: 0, token, read: readList, open: async () => served.url });
  onTestFinished(front.close);
  expect(await signIn(front)).toBe(cookie);
  expect(await read("/lessons/a/", { cookie }, front)).toContain("secret");
  expect(await read("/lessons/a/", {}, front)).toBe("Build 1");
  expect((await request("/first/", {}, front)).headers.location).toBe(served.url);
  readList.mockRejectedValue(new Error("a secret mistake"));
  expect(await read("/", { cookie }, front)).toContain("secret");
  expect(await read("/", {}, front)).toMatch(/^The course has a mistake\./);
});

test("a build begins with the first guest after a change, and ends with the next change or the server", async () => {
  await read("/", { cookie });
  await served.update();
  expect(builds.begun).toBe(0);
  expect(await Promise.all([read("/"), read("/")])).toEqual(["Build 1", "Build 1"]);
  await served.update();
  expect(await read("/")).toBe("Build 2");
  await served.close();
  expect(builds).toMatchObject({ begun: 2, open: 0 });
});

test("a guest does not learn why a build fails, and gets the corrected course", async () => {
  builds.fails = true;
  expect(await read("/")).toMatch(/^The course has a mistake\. If you are its author, open the address/);
  builds.fails = false;
  await served.update();
  expect(await read("/")).toBe("Build 1");
});
