import { readNotices } from "../../src/notices.ts";

export const dynamic = "force-dynamic";

const line = "-".repeat(78);

/** The full text of every license, ours first. The licenses require this for copies of the packages. */
export async function GET() {
  const { ours, packages } = await readNotices();
  const notices = packages.map(
    ({ name, version, license, text }) => `${line}\n${name} ${version} (${license})\n${line}\n\n${text}`,
  );
  return new Response(`${[ours, ...notices].join("\n\n")}\n`, {
    headers: { "Content-Type": "text/plain; charset=utf-8" },
  });
}
