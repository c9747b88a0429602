import { expect, test } from "vitest";
import { encodeText } from "./encode-text.ts";
import { decodeExport, decodeUnicode } from "./encodings.ts";

const text = "Zoë Šťastná 😀\r\n";
const utf16 = Buffer.from(`\uFEFF${text}`, "utf16le");

test.each([
  ["UTF-8", Buffer.from(text)],
  ["UTF-8 with a byte order mark", Buffer.from(`\uFEFF${text}`)],
  ["UTF-16", utf16],
  ["big-endian UTF-16", Buffer.from(utf16).swap16()],
])("%s is read, and written again as it was", (_, bytes) => {
  expect(decodeUnicode(bytes)).toBe(text);
  expect(decodeExport(bytes).text).toBe(text);
  expect(encodeText(text, decodeExport(bytes))).toEqual(bytes);
});

test("Windows-1252 is read only in an export, where each byte keeps its own character", () => {
  const name = Buffer.from("\x8Aimon O\x92Neill \xE9", "latin1");
  expect(decodeUnicode(name)).toBeNull();
  expect(decodeExport(name).text).toBe("Šimon O’Neill é");
  const all = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte));
  const file = decodeExport(all);
  expect(new Set(file.text).size).toBe(256);
  expect(encodeText(file.text, file)).toEqual(all);
});

test.each([
  ["UTF-16 without a byte order mark", Buffer.from("Text", "utf16le")],
  ["UTF-32", Buffer.of(0xff, 0xfe, 0, 0, 0x41, 0, 0, 0)],
])("%s is not taken for text", (_, bytes) => {
  expect(decodeUnicode(bytes)).toBeNull();
});

test.each([
  ["UTF-8", Buffer.from("\xEF\xBB\xBFcaf\xE9,caf\xE8,", "latin1")],
  ["UTF-16", Buffer.from("\uFEFF\uD800,\uD801,", "utf16le")],
])(
  "an export that contradicts its mark of %s is refused, because its values would become equal",
  (_, bytes) => {
    expect(decodeExport(bytes, { mayBeCut: true })).toBeNull();
  },
);

test.each(["utf8", "utf16le"] as const)("only a log may end within a character of %s", (encoding) => {
  const cut = Buffer.from("\uFEFFé,é", encoding).subarray(0, -1);
  expect(decodeExport(cut, { mayBeCut: true }).text).toBe("é,\uFFFD");
  expect(decodeExport(cut)).toBeNull();
});
