import { greeting } from "@lightcone/notebook-files/test/greeting";
import { expect, test } from "vitest";
import { sceneOfPicture } from "./scene.ts";

test("a client's answer is marked as wrong only if the check has named it", () => {
  const data = { ...greeting, appearance: { clients: ["A"] } };
  const picture = { data, failingEvent: 4, origin: "inner" };
  expect(sceneOfPicture(picture).failing).toBe(4);
  expect(sceneOfPicture({ ...picture, isEventGuessed: true }).failing).toBeNull();
});
