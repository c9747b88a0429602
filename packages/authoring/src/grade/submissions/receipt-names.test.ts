import { receiptFileName } from "@lightcone/base";
import { expect, test } from "vitest";
import { contentOf } from "./handed-in.ts";
import { ownersOf } from "./owners.ts";

test.each([
  ["en", { assignment: "week-1" }, "receipt-assignment-week-1.json"],
  ["fr", { slug: "labs/set", exercise: "answer" }, "receipt-labs-set-answer.json"],
  ["de-CH", { assignment: "blatt-1" }, "beleg-blatt-1.json"],
  ["es", { slug: "relojes", exercise: "orden" }, "comprobante-relojes-orden.json"],
])(
  "the name of a receipt in %s shows its owner, and that an empty file is a damaged receipt",
  (lang, subject, file) => {
    expect(receiptFileName(subject, lang)).toBe(file);
    const [owner] = ownersOf([{ file: `Belegu_${file}`, typed: "", answered: ["a/b"], heading: "" }]);
    expect(owner.name).toBe("Belegu");
    expect(contentOf({ file, bytes: new Uint8Array() }).receipt).toBeTypeOf("string");
  },
);

test("the name of a folder does not make its files receipts", () => {
  expect(contentOf({ file: "beleg-1/package.json", bytes: new Uint8Array() }).receipt).toBeNull();
});
