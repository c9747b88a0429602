/** The modules that every sandbox contains, because most cells and all other modules import them. */
import * as simulation from "@lightcone/simulation";
import * as parts from "@lightcone/simulation/parts";

export const kernel = { "lightcone/simulation": simulation, "lightcone/simulation/parts": parts };
