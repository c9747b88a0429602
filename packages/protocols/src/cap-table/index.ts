/** `lightcone/protocols/cap-table` */
export { capTable, type Row, rowOf, type Scene } from "./cap-table.ts";
export { type Mode, modes } from "./stores.ts";
