/** This course uses the standard library of the cells. */
export { library, createLibrary, names } from "@lightcone/cells/library";
