// @ts-check

/**
 * The commands in the text of `lightcone help` that none of the shell commands has run.
 * @param {string} help
 * @param {readonly string[]} lines
 */
export function untriedCommands(help, lines) {
  const listed = help.match(/(?<=^ {2})lightcone(?: [a-z][a-z-]*)*/gm);
  if (listed === null) throw new Error("The help lists no command.");
  const commands = lines.flatMap((line) => line.split(/ --(?= lightcone )/)); // `test` runs the command after --
  const tried = commands.map((line) => {
    const call = / (lightcone(?: .*)?)$/.exec(line)?.[1] ?? "";
    const matching = listed.filter(
      (name) => call === name || (name !== "lightcone" && call.startsWith(`${name} `)),
    );
    return matching.sort().at(-1); // `new lesson` does not count as `new`
  });
  return [...new Set(listed)].filter((name) => !tried.includes(name));
}
