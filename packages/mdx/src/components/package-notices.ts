import type { CourseFolder } from "../files/course-folder.ts";

export type PackageNotice = {
  readonly name: string;
  readonly version: string;
  readonly license: string;
  /** The full text of the package's license files. */
  readonly text: string;
};

/**
 * The licenses of the packages to which these files belong. `read` receives the `package.json` of each, which changes when another
 * version is installed.
 */
export async function packageNotices(
  folder: CourseFolder,
  files: readonly string[],
  read: Map<string, Uint8Array>,
): Promise<readonly PackageNotice[]> {
  const roots = files.flatMap((path) => /^(.*node_modules\/(?:@[^/]+\/)?[^/]+)\//.exec(path)?.[1] ?? []);
  const decoder = new TextDecoder();
  const notices: PackageNotice[] = [];
  for (const root of new Set(roots)) {
    const manifest = await folder.read(`${root}/package.json`);
    if (manifest === null) continue;
    read.set(`${root}/package.json`, manifest);
    const {
      name = root,
      version = "",
      license,
    } = JSON.parse(decoder.decode(manifest)) as Partial<PackageNotice>;
    const paths = (await folder.list(root)).filter((path) =>
      /^\/(?:licen[cs]e|copying|notice)/i.test(path.slice(root.length)),
    );
    const texts = await Promise.all(paths.map(folder.read));
    const text = texts.map((bytes) => decoder.decode(bytes ?? undefined).trim()).join("\n\n");
    notices.push({ name, version, license: typeof license === "string" ? license : "not stated", text });
  }
  return notices;
}
