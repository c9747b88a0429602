import "tsx/esm";

await import("../tasks/render.ts");
