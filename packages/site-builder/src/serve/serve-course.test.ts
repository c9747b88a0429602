/** The author's server shows private notes only to the author. A stand-in replaces the compiled site. */
import { once } from "node:events";
import { get, type IncomingMessage, type OutgoingHttpHeaders } from "node:http";
import { text } from "node:stream/consumers";
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import type { CourseList } from "@lightcone/lessons/load";
import type { Course } from "../render/renderer.ts";
import type { Served } from "./local-server.ts";
import { serveCourse, type ServedCourse } from "./serve-course.ts";
import { serveFront } from "./serve-front.ts";

const running = vi.hoisted(() => new Set<Course>());

vi.mock("sirv", () => ({ default: () => (_: unknown, __: unknown, next: () => void) => next() }));
vi.mock("../cell-modules/course-modules.ts", () => ({ openCourseModules: () => null }));
vi.mock("../html/finish-page.ts", () => ({ finishPage: (html: string) => ({ html, policy: "" }) }));
vi.mock("../render/renderer.ts", () => ({
  requireCompiledSite() {},
  async startRenderer(course: Course) {
    running.add(course);
    return {
      async render(path: string) {
        if (path === "/broken/") throw new Error("a secret mistake");
        const [type, body] = path.endsWith(".json")
          ? ["application/json", '{"problem":"secret"}']
          : ["text/html", `<head></head>Public ${course.showsDrafts ? "secret" : ""}`];
        return { status: 200, type, location: null, headers: new Headers(), body: Buffer.from(body) };
      },
      close: async () => void running.delete(course),
    };
  },
}));

let served: ServedCourse;
beforeEach(async () => {
  served = await serveCourse({ live: true, answerBlock: vi.fn() });
});
afterEach(() => served.close());

async function request(path: string, headers: OutgoingHttpHeaders = {}, { port }: Served = served) {
  const [response] = await once(get({ host: "127.0.0.1", port, path, headers, agent: false }), "response");
  return response as IncomingMessage;
}
const read = (...args: Parameters<typeof request>) => request(...args).then(text);

describe.each([
  { host: "tunnel.example" },
  { host: "localhost:1" },
  { "x-forwarded-host": "tunnel.example" },
  { forwarded: "host=tunnel.example" },
])("a guest with %j", (guest) => {
  test.each([
    ["/lessons/a/", {}, "Public"],
    ["/lessons/a/", { rsc: "1" }, "Public"],
    ["/broken/", {}, "The course has a mistake"],
    ["/pages.json", {}, "The course has a mistake"],
  ])("gets only the public part of %s with %j", async (path, headers, shown) => {
    expect(await read(path, headers)).toContain("secret");
    const answer = await read(path, { ...headers, ...guest });
    expect(answer).toContain(shown);
    expect(answer).not.toMatch(/secret|data-blocks/);
  });
});

const guest = { host: "tunnel.example" };

test("the front page of several courses passes on a guest as a guest", async () => {
  const list = { courses: [{ name: "first" }] } as unknown as CourseList;
  const front = await serveFront({ port: 0, read: async () => list, open: async () => served.url });
  onTestFinished(front.close);
  expect(await read("/lessons/a/", {}, front)).toMatch(/Public secret$/);
  expect(await read("/lessons/a/", guest, front)).toMatch(/Public $/);
});

test("a guest's page follows changes, without the author's messages", async () => {
  served.note("a secret mistake");
  const messages = (await request("/lightcone/messages", guest))[Symbol.asyncIterator]();
  expect(String((await messages.next()).value)).toContain('-0","renders":true,"problem":null');
  await served.update();
  expect(String((await messages.next()).value)).toContain('-1","renders":true,"problem":null');
  await messages.return?.();
});

test("the guests' renderer starts with the first guest, and ends with the server", async () => {
  await read("/");
  await served.update();
  expect(running.size).toBe(1);
  await Promise.all([read("/", guest), read("/", guest)]);
  expect(running.size).toBe(2);
  await served.close();
  expect(running.size).toBe(0);
});
