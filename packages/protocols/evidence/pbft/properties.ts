/** The names of the properties of the clients' history. Tests check them, not the simulator. */

export const linearizable = "clients see one register";
export const live = "every client is answered, once messages arrive in time";
