/** This course uses the standard library of the cells. */
export { library, libraryOf, names } from "@lightcone/cell-library";
