// eslint-disable-next-line @typescript-eslint/triple-slash-reference -- ambient modules cannot be imported
/// <reference path="./monaco-modules.d.ts" />
/** The parts of Monaco that we use. Import them as `#monaco`: the site replaces that name with one finished file. */
import "monaco-editor/features/register.all";
import "monaco-editor/languages/definitions/typescript/register";

export * as monaco from "monaco-editor/editor";
export { language } from "monaco-editor/languages/definitions/typescript/typescript";
export * as typescript from "monaco-editor/languages/features/typescript/register";

type Evaluate = (nextStep: () => Promise<void>) => Promise<void>;

/** On the site, the other exports are undefined until the result has been called and awaited. Here they are simply imported. */
export const downloadLibrary = async (): Promise<Evaluate> => async () => {};
