import { command, noMore, onCourse } from "../command.ts";
import { flag, text } from "../parse-options.ts";
import { readBasePath } from "../site/base-path.ts";

export type BuildCommand = {
  readonly out: string;
  /** Such as `/course`; empty for the root of the host. */
  readonly basePath: string;
  readonly origin: string | null;
  /** Whether texts get compressed copies; true by default. */
  readonly compress?: boolean;
};

export const build = command({
  name: "build",
  usage: { build: 'writes the site of the course to the folder "out"' },
  options: {
    out: text("FOLDER", 'another folder than "out"'),
    base: text("/PATH", "the folder of the host under which the site will be served"),
    origin: text(
      "ADDRESS",
      "the address of the host, such as https://example.org, for search engines and previews",
    ),
    "no-compress": flag("leaves out the Brotli and gzip copies, for hosts that compress by themselves"),
  },
  choosesCourse: true,
  read({ positionals, values }): BuildCommand {
    noMore(positionals);
    const { out = "out", base = "", origin } = values;
    const basePath = readBasePath(base, "--base");
    if (origin !== undefined && !/^https?:\/\/[^/\s?#"'<>&\\]+\/?$/.test(origin))
      throw new Error(`--origin must be like https://example.org, but it is "${origin}".`);
    return {
      out,
      basePath,
      origin: origin?.replace(/\/$/, "") ?? null,
      ...(values["no-compress"] && { compress: false }),
    };
  },
  async run(request, call) {
    const { build } = await import("../site/build.ts");
    return onCourse(
      call,
      { onSite: ({ top, list }, contextOf) => build(request, contextOf(top), list, contextOf) },
      (context) => build(request, context),
    );
  },
});
