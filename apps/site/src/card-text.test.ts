import { ImageResponse } from "next/og";
import { createElement } from "react";
import { expect, onTestFinished, test, vi } from "vitest";
import { cardText } from "./card-text.ts";

test("a card draws every accepted character without the network", async () => {
  const requested: string[] = [];
  const real = fetch;
  vi.stubGlobal("fetch", async (url: string) => {
    if (String(url).startsWith("data:")) return real(url);
    requested.push(String(url));
    return new Response("");
  });
  onTestFinished(() => void vi.unstubAllGlobals());
  const draw = (text: string) =>
    new ImageResponse(createElement("div", null, text), { width: 9, height: 9 }).arrayBuffer();

  await draw(Array.from({ length: 0x20000 }, (_, code) => cardText(String.fromCodePoint(code))).join(""));
  expect(requested).toEqual([]);
  await draw("任期");
  expect(requested).not.toEqual([]);
  expect(["Zähler", "Выборы", "任期"].map(cardText)).toEqual(["Zähler", "Выборы", null]);
});
