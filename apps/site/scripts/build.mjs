import "tsx/esm";

await import("../tasks/build.ts");
