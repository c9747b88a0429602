import { readFileSync } from "node:fs";

const recording = new URL("../course/content/lessons/system-models/recorded/gst.json", import.meta.url);

/** The version that the recordings of the test course name. Receipts and share links must name the same one. */
export const { release } = JSON.parse(readFileSync(recording, "utf8")) as { readonly release: string };
