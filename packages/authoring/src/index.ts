export * from "../../cli/src/authoring.ts";
