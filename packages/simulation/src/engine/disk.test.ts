import { expect, it } from "vitest";
import { durable } from "../index.ts";
import { Disk } from "./disk.ts";

it("S3 the oldest snapshot that a crash can leave is the one whose sync has completed", () => {
  const disk = new Disk(durable(), 1, "A");
  const [, second] = ["first", "second", "third"].map((snapshot) => disk.write(snapshot));
  disk.markSynced(second, 0);
  disk.crash("synced");
  expect(disk.latest).toBe("second");
});
