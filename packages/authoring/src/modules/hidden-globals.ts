/**
 * The bundler replaces `crypto` and `performance` with undefined, so that packages cannot find out where they run. Services have
 * simulated ones, which the course's own files must therefore import.
 */
import { transform } from "esbuild";
import { servicesModule } from "@lightcone/cells";

const names = ["crypto", "performance"];

export const hiddenGlobalsModule = "hidden-globals:";

export const hiddenGlobalsSource = `import { web } from "${servicesModule}"; export const { ${names.join(", ")} } = web;`;

const markOf = (name: string) => `lightcone$global$${name}`;

/** The text with an import of the globals that it uses. The import comes last, so lines and columns do not change. */
export async function withHiddenGlobals(text: string): Promise<string> {
  const define = Object.fromEntries(names.map((name) => [name, markOf(name)]));
  // The bundler reports a syntax error later, with its file.
  const { code } = await transform(text, { loader: "ts", define }).catch(() => ({ code: "" }));
  const used = names.filter((name) => code.includes(markOf(name)));
  return used.length === 0 ? text : `${text}\nimport { ${used.join(", ")} } from "${hiddenGlobalsModule}";`;
}
