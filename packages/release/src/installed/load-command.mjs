// @ts-check
/** Loads the command of the package, which is compiled already. */
export async function loadCommand() {
  const { main } = await import("@lightcone/cli");
  return main;
}
