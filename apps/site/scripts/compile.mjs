import "tsx/esm";

await import("../tasks/compile.ts");
