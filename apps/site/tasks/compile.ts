import { compileSite } from "@lightcone/site-builder/compile";

await compileSite();
