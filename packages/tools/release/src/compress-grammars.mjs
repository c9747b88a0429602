// @ts-check
/** Compresses Shiki's grammars, of which a course loads only a few. Each module unpacks its own text when it is imported. */
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, constants } from "node:zlib";

const compress = promisify(brotliCompress);

/** The argument of `JSON.parse` in a grammar's module. It fills the rest of its line. */
const grammarText = /(?<=^const lang = Object\.freeze\(JSON\.parse\()".*"(?=\)\)$)/m;

/** @param {string} folder The modules of `@shikijs/langs`. Those of aliases and of emptied grammars stay as they are. */
export async function compressGrammars(folder) {
  const files = await readdir(folder);
  await Promise.all(files.map((file) => compressGrammar(join(folder, file))));
}

/** @param {string} file */
async function compressGrammar(file) {
  const code = await readFile(file, "utf8");
  const [literal] = grammarText.exec(code) ?? [];
  if (literal === undefined) return;
  const bytes = await compress(JSON.parse(literal), { params: { [constants.BROTLI_PARAM_QUALITY]: 10 } });
  const unpacked = `brotliDecompressSync(Buffer.from("${bytes.toString("base64")}", "base64"))`;
  const imports = 'import { brotliDecompressSync } from "node:zlib";\n';
  await writeFile(file, imports + code.replace(grammarText, unpacked));
}
