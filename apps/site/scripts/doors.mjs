import "tsx/esm";

await import("../tasks/cell-modules.ts");
