export { computing as default } from "@lightcone/config/vitest";
