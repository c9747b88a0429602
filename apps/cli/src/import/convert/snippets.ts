/** Reads the address of a snippet of MkDocs: a file, with the name of a section or with ranges of lines. */
type Snippet = { readonly path: string; readonly select: (text: string) => string | null };

const sectionMarker = /-+8<-+ +\[ *(start|end) *: *([\w-]+) *\]/;

export function snippetOf(address: string): Snippet {
  const [, path = address, part] = /^(.+?):([a-z][\w-]*|[\d:,-]*)$/i.exec(address) ?? [];
  const linesOf = (lines: readonly string[]) =>
    part === undefined ? lines : /^[a-z]/i.test(part) ? section(lines, part) : ranges(lines, part);
  return {
    path,
    select: (text) =>
      linesOf(text.split("\n"))
        ?.filter((line) => !sectionMarker.test(line))
        .join("\n") ?? null,
  };
}

function section(lines: readonly string[], name: string): readonly string[] | null {
  const indexOf = (edge: string) =>
    lines.findIndex((line) => sectionMarker.exec(line)?.slice(1).join() === `${edge},${name}`);
  const start = indexOf("start");
  const end = indexOf("end");
  return start < 0 || end < start ? null : lines.slice(start, end);
}

/** A negative number counts from the end. */
const ranges = (lines: readonly string[], written: string) =>
  written.split(",").flatMap((range) => {
    const [first = 0, last = 0] = range.split(":").map(Number);
    return lines.slice(
      first > 0 ? first - 1 : first,
      last === 0 || last === -1 ? Infinity : last < 0 ? last + 1 : last,
    );
  });
