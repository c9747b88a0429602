// @ts-check
/** Asks API Extractor for every declaration that some entry points reach. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CompilerState, Extractor, ExtractorConfig, ExtractorLogLevel } from "@microsoft/api-extractor";

/** @import { Program, SourceFile, Symbol as TsSymbol } from "typescript" */

/** The namespace that stands for an entry point in the extracted code. @param {number} index */
export const namespaceOf = (index) => `entryPoint${index}`;

/**
 * API Extractor reads only one entry point, so it gets one that exports a namespace for each of ours.
 * @param {string} folder It has the declarations, and gets the files of API Extractor.
 * @param {readonly string[]} files The declarations of the entry points, from that folder.
 * @returns {{ code: string, values: Set<string>[] }} `values` has the names that each entry point exports at run time, because the
 *   code does not tell `export` from `export type`.
 */
export function extract(folder, files) {
  const namespaces = files.map(
    (file, i) => `export * as ${namespaceOf(i)} from "./${file.replace(/\.d\.ts$/, ".js")}";\n`,
  );
  writeFileSync(join(folder, "all.d.ts"), namespaces.join(""));
  writeFileSync(join(folder, "package.json"), JSON.stringify({ name: "lightcone", type: "module" }));
  const config = configOf(folder);
  const compilerState = CompilerState.create(config);
  Extractor.invoke(config, {
    compilerState,
    localBuild: true,
    messageCallback(message) {
      if (message.logLevel === ExtractorLogLevel.Error)
        throw new Error(message.formatMessageWithLocation(folder));
      message.handled = true;
    },
  });
  const program = /** @type {Program} */ (compilerState.program);
  return {
    code: readFileSync(config.reportFilePath, "utf8").replace(/^[^]*?```ts|```\s*$/g, ""),
    values: files.map((file) => valuesOf(program, join(folder, file))),
  };
}

/** @param {string} folder */
function configOf(folder) {
  const compilerOptions = {
    module: "nodenext",
    strict: true,
    skipLibCheck: true,
    lib: ["es2025"],
    types: [],
  };
  const silent = { default: { logLevel: ExtractorLogLevel.None } };
  return ExtractorConfig.prepare({
    packageJsonFullPath: join(folder, "package.json"),
    configObjectFullPath: undefined,
    configObject: {
      projectFolder: folder,
      mainEntryPointFilePath: join(folder, "all.d.ts"),
      compiler: { overrideTsconfig: { compilerOptions, files: ["all.d.ts"] } },
      apiReport: {
        enabled: true,
        reportFileName: "all",
        reportFolder: folder,
        reportTempFolder: join(folder, "temp"),
        includeForgottenExports: true,
      },
      newlineKind: "lf",
      messages: { extractorMessageReporting: silent, tsdocMessageReporting: silent },
    },
  });
}

/** @param {Program} program @param {string} file */
function valuesOf(program, file) {
  const checker = program.getTypeChecker();
  const source = /** @type {SourceFile} */ (program.getSourceFile(file));
  const module = /** @type {TsSymbol} */ (checker.getSymbolAtLocation(source));
  return new Set(checker.getPropertiesOfType(checker.getTypeOfSymbol(module)).map(({ name }) => name));
}
