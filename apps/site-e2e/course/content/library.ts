/** Cells of this course may import the same packages as cells of the real one. */
/* eslint-disable lightcone/boundaries -- only the `course` command loads this file, never a test */
// nx-ignore-next-line
export { library } from "@lightcone/cells/library";
