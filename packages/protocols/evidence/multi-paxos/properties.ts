/** The name of the property of the clients' history. A checker tests it, not the simulator. */

export const linearizable = "clients see one register";
