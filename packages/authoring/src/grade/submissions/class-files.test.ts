import { join } from "node:path";
import { expect, test } from "vitest";
import { courseWith } from "../../../test/course-with.ts";
import { zipOf } from "../../../test/zip-of.ts";
import { readClassFiles } from "./class-files.ts";

async function filesIn(zip: Buffer, limits?) {
  const path = join(courseWith({ "class.ZIP": zip }).folder, "class.ZIP");
  const digest = ({ file, problem, bytes }) => [file, problem ?? (bytes && Buffer.from(bytes).toString())];
  return Object.fromEntries(await readClassFiles(path, digest, limits));
}

/** Changes the size that the directory of a zip declares for each entry. */
function declaring(zip: Buffer, size: number) {
  for (let at = zip.indexOf("PK\x01\x02"); at >= 0; at = zip.indexOf("PK\x01\x02", at + 1))
    zip.writeUInt32LE(size, at + 24);
  return zip;
}

test("students' zips are opened, and the additions of systems are left out", async () => {
  const own = await zipOf({
    "essay\\r.json": "1",
    "__MACOSX/essay/._r.json": "",
    ".git/HEAD": "",
    "../up.json": "2",
  });
  const zip = await zipOf(
    { "a.zip": own, "b.json": await zipOf({ r: "3" }), ". Sri_4_assignsubmission_file/r": "4", "c.pdf": "5" },
    { zip64: true },
  );
  expect(await filesIn(zip)).toEqual({
    "a.zip/essay/r.json": "1",
    "a.zip/up.json": "2",
    "b.json/r": "3",
    ". Sri_4_assignsubmission_file/r": "4",
    "c.pdf": null,
  });
});

test.each([
  ["code page 437", Buffer.from("Zo\x89", "latin1")],
  ["UTF-8 without its flag", Buffer.from("Zoë")],
])("names may be in %s", async (_, name) => {
  const encodeText = (text) => (text ? name : undefined);
  expect(await filesIn(await zipOf({ x: "1" }, { useUnicodeFileNames: false, encodeText }))).toEqual({
    Zoë: "1",
  });
});

test("a bad zip of one student does not affect the others", async () => {
  let deep = await zipOf({ r: "" });
  for (let level = 0; level < 3; level++) deep = await zipOf({ "in.zip": deep });
  const flipped = await zipOf({ r: "answer" }, { level: 0 });
  flipped[flipped.indexOf("answer")] ^= 1;
  const many = Object.fromEntries(Array.from({ length: 30 }, (_, name) => [name, "x"]));
  const zip = await zipOf({
    "deep.zip": deep,
    "large.zip": declaring(await zipOf(many), 4_000_000),
    "lying.zip": declaring(await zipOf({ r: "0".repeat(1e6) }), 10),
    "cut.zip": deep.subarray(0, 50),
    "empty.zip": await zipOf({}),
    "flipped.zip": flipped,
    "locked.zip": await zipOf({ r: "x" }, { password: "p", zipCrypto: true }),
    good: "1",
  });
  expect(await filesIn(zip)).toEqual({
    "deep.zip": expect.stringContaining("more than 3 levels of zips"),
    "large.zip": expect.stringContaining("more than 100 MB"),
    "lying.zip/r": expect.stringContaining("size"),
    "cut.zip": expect.stringContaining("this zip cannot be read"),
    "empty.zip": expect.stringContaining("it is empty"),
    "flipped.zip/r": expect.stringContaining("cannot be read"),
    "locked.zip/r": expect.stringContaining("encrypted"),
    good: "1",
  });
});

test("a download that is incomplete or beyond a limit is refused as a whole", async () => {
  const zip = await zipOf(Object.fromEntries(Array.from({ length: 30 }, (_, name) => [`${name}.zip`, "x"])));
  await expect(filesIn(zip.subarray(0, -30))).rejects.toThrow("damaged or incomplete");
  await expect(filesIn(zip, { files: 29, megabytes: 1 })).rejects.toThrow("more than 29 files");
  await expect(filesIn(declaring(zip, 90_000_000))).rejects.toThrow("more than 2000 MB");
});
