/** The names of the properties of the clients' history. A checker tests them, not the simulator. */

export const linearizable = "writes and strong reads of a key take effect one after the other";
export const atomic = "a transaction sees all of another one or nothing";
