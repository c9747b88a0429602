export { workspace as default } from "@lightcone/config/vitest";
