import { expect, test } from "vitest";
import { changePage } from "./page-data.ts";

const script = (data: string, kind = 1) =>
  `<script>self.__next_f.push(${JSON.stringify([kind, data])})</script>`;

test("long texts in React's data get their new lengths, wherever Next has cut the data", () => {
  const data = ':HL["/old"]\na:T8,é\n/old/b:"1:T2,/old"\n';
  for (let cut = 0; cut <= data.length; cut++)
    expect(
      changePage(`/old${script(data.slice(0, cut))}<p>${script(data.slice(cut))}`, (text) =>
        text.replaceAll("/old", "/course"),
      ),
    ).toBe(`/course<p>${script(':HL["/course"]\na:Tb,é\n/course/b:"1:T2,/course"\n')}`);
});

test("pieces in Base64 keep their order, also if they divide a character", () => {
  const halves = [[0xc3], [0xa9]].map((bytes) => script(Buffer.from(bytes).toString("base64"), 3));
  expect(changePage(script('1:"') + halves.join("") + script('"\n'), String)).toBe(script('1:"é"\n'));
});

test.each(["<p>", script("1:0\n") + script("", 4), script("1:o2,ab"), script("row\n")])(
  "unknown data fails the build: %s",
  (page) => {
    expect(() => changePage(page, String)).toThrow("Adapt page-data.ts");
  },
);
