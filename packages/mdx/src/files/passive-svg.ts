/** An SVG file that a reader opens in its own tab would run its scripts with the site's origin, and could read saved work. */

/** Anything that may run code, or hide it from this test. */
const suspicious =
  /script|\son[\w-]+\s*=|xhtml|<(?:[^\s<>:]+:)?(?:foreignObject|set|animate)|<!(?:ENTITY|ATTLIST)|<\?xml-|&#|\0|href\s*=\s*["'](?!#)|encoding\s*=\s*["'](?!utf-8)/i;

/** The file itself if it is plainly harmless. Otherwise a drawing that shows it as a picture, in which browsers run nothing. */
export function passiveSvg(content: Uint8Array): Uint8Array {
  const bytes = Buffer.from(content);
  const text = bytes.toString();
  if (!suspicious.test(text)) return content;
  const root = /<(?:\w+:)?svg\s(?:"[^"]*"|'[^']*'|[^>"'])*/.exec(text.replaceAll("\0", ""))?.[0] ?? "";
  const valueOf = (name: string) => new RegExp(`\\s${name}\\s*=\\s*["']([\\w\\s.,%+-]+)["']`).exec(root)?.[1];
  const box = valueOf("viewBox")
    ?.trim()
    .split(/[\s,]+/)
    .slice(2)
    .join(" ");
  const size = Object.entries({
    width: valueOf("width"),
    height: valueOf("height"),
    viewBox: box && `0 0 ${box}`,
  })
    .map(([name, value]) => (value ? ` ${name}="${value}"` : ""))
    .join("");
  const picture = `<image width="100%" height="100%" href="data:image/svg+xml;base64,${bytes.toString("base64")}"/>`;
  return Buffer.from(`<svg xmlns="http://www.w3.org/2000/svg"${size}>${picture}</svg>`);
}
