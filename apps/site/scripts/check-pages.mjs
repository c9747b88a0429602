import "tsx/esm";

await import("../tasks/check-pages.ts");
