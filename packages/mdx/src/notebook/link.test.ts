import { strToU8 } from "fflate";
import { expect, test } from "vitest";
import { hashText } from "@lightcone/cells/exercises";
import { code, ring, slider, text } from "./fixtures/blocks.ts";
import { dictionary } from "./link-dictionary.ts";
import { linkOf } from "./link.ts";
import type { SharedNotebook } from "./types.ts";
import {
  decodeLink,
  encodeLink,
  isLink,
  isNotebook,
  lessonOf,
  limits,
  withDependencies,
} from "./without-markdown.ts";

const edits = [{ at: 4, edit: { type: "lose", envelope: 2 }, words: "The token is lost." }];
const shared: SharedNotebook = {
  notebook: {
    ...ring,
    summary: "Who has the token?",
    objectives: ["Lose it."],
    blocks: [
      ...ring.blocks,
      code("fails", "null!.x;", { budget: 5, expectThrows: "null", expectError: "TS2339" }),
    ],
  },
  release: "0.1.0",
  fingerprints: { ring: "5d2c91aa" },
  faults: [
    { cell: "ring", picture: 0, edits, without: ["reliable"], of: "0a1b2c3d", fingerprint: "4e5f6a7b" },
  ],
};
const link = encodeLink(shared);
const messageOf = (fragment: string) => {
  const read = decodeLink(fragment);
  return read.ok ? "opens" : read.message;
};
const crafted = (json: string) => linkOf(strToU8(json));

test("a link contains the notebook, the release, fingerprints and faults", () => {
  expect(link).toMatch(/^v1\.[\w-]+\.[\da-f]{8}$/);
  expect(decodeLink(link)).toStrictEqual({ ok: true, value: shared });
});

test("links of version 1 work forever: never change this link or this hash", () => {
  const released =
    "v1.rVtLDoIwEL2KElfENNKKhHNo4sKNBTWSGNxAYmLYegCP6EmcN7RFPt25bcN0Mp8yM69vymIVwxQoomkJKu2vdx5go9LjTZAoacp_CIj5RPPSSqDyw1Et0YC_p3kI4SVAZFH20ggiDCEyDEWw9AavYSP0eqOpbkja6B13Q6rxi6_Lmn7P_zgAFoXQEd5hpgnY8r1iYhpd77o6lotnwQQOK5txUuOsCK-cui3jGNdROz8lP6-4WAFL1Zl9Xm-wdYAWIm6D-CTzNNLaycQNbxpfYn3DVLAFLZAJgt1WKpUaZbA-Fw9SZ5gDRhF_Hqy7PMDt174ehrstssYTIZcIXSiZgbwYpAaV5rcCYCeij5NkpaNM5goe7ifL-hxfNjrJSELzBQ.88ad01fb";
  expect(decodeLink(released)).toEqual({ ok: true, value: shared });
  expect(hashText(dictionary)).toBe("16004-d1a9e128");
});

test("a long notebook with any characters survives", () => {
  const source = Array.from({ length: 9000 }, (_, i) => `"${(i * i) % 9973}é😀\ud800";`).join("\n");
  const long = { ...shared, notebook: { title: "", blocks: [code("ring", source)] } };
  expect(decodeLink(encodeLink(long))).toEqual({ ok: true, value: long });
});

test.each([
  ["the number sign", `#${link}`],
  ["line breaks and quotation marks", link.replace(/.{60}/g, "$&\r\n> ")],
  ["percent signs", link.replace(/[._-]/g, (sign) => `%${sign.charCodeAt(0).toString(16)}`)],
  ["line breaks that were encoded twice", link.replace(/.{60}/g, "$&%250D%250A")],
  ["invisible characters", link.replace(/.{30}/g, "$&%E2%80%8B\u00AD")],
  ["punctuation and words after it", `${link}). Bye`],
])("a link opens despite %s", (_, changed) => {
  expect(isLink(changed)).toBe(true);
  expect(decodeLink(changed)).toEqual({ ok: true, value: shared });
});

test("a link that is cut anywhere is incomplete, and one with another letter is damaged", () => {
  for (let end = 2; end < link.length; end++)
    expect(messageOf(link.slice(0, end))).toMatch(/^This link is incomplete/);
  expect(messageOf(link.slice(0, 20) + link.slice(21))).toMatch(/^This link was damaged/);
});

const withBlocks = (blocks: unknown, more = "") =>
  crafted(`{"r":"","t":"","b":${JSON.stringify(blocks)}${more}}`);

test.each([
  ["does not contain a notebook", () => "content"],
  ["newer version", () => "v2.anything"],
  ["too long: the limit is 100,000", () => `v1.${"a".repeat(limits.link)}`],
  ["more than 400,000 characters", () => linkOf(new Uint8Array(2_000_000))],
  ["not readable", () => crafted("{")],
  ["form of a notebook", () => crafted("null")],
  ["nested more than 32 levels", () => crafted("[".repeat(50_000) + "]".repeat(50_000))],
  ["a reserved name", () => withBlocks([], ',"__proto__":{}')],
  ["block 1 is not a valid", () => withBlocks([{ i: "__proto__", c: "" }])],
  ["block 2 is not a valid", () => withBlocks(["", { i: "constructor", c: "" }])],
  ["block 1 is not a valid", () => withBlocks([{ kind: "toggle", name: "x=1;y", label: "X", value: true }])],
  [
    "the same id",
    () =>
      withBlocks([
        { i: "a", c: "" },
        { i: "a", c: "" },
      ]),
  ],
  ["more than 300 blocks", () => withBlocks(Array(301).fill(""))],
  ["a paragraph has more than 1,000 Markdown marks", () => withBlocks(["[".repeat(20_000)])],
  ["a text is nested", () => withBlocks(["- ".repeat(5000)])],
  ["more than 20,000 line breaks and Markdown marks", () => withBlocks(Array(100).fill("*a ".repeat(900)))],
  ["faults for a cell", () => withBlocks([], `,"f":${JSON.stringify(shared.faults)}`)],
])("a bad link gets one message: %s", (words, make) => {
  expect(messageOf(make())).toContain(words);
});

test("one cell takes the cells and inputs that it needs", () => {
  expect(withDependencies(ring, "ring").blocks).toEqual([1, 3, 5].map((index) => ring.blocks[index]));
  const alone = decodeLink(encodeLink({ ...shared, notebook: withDependencies(ring, "other") }));
  expect(alone).toMatchObject({ value: { notebook: { blocks: [{ id: "other" }] }, faults: [] } });
});

test("an input belongs to the first output that depends on it", () => {
  const { cells, inputs } = lessonOf(ring);
  expect(cells.map(({ id, position }) => `${position.line} ${id}`)).toEqual(["4 names", "5 other", "6 ring"]);
  expect(inputs.map(({ cell }) => cell)).toEqual(["ring", undefined]);
});

test("a notebook may have unfinished text, but not two inputs with one name", () => {
  expect(isNotebook({ title: "", blocks: [text("<b {"), slider("a"), code("a", "((")] })).toBe(true);
  expect(isNotebook({ title: "", blocks: [slider("a"), slider("a")] })).toBe(false);
  expect(isNotebook({ title: "", blocks: [slider("valueOf")] })).toBe(false);
});
