/**
 * The host of a URL in its normal form, or null if it is invalid (URL Standard, section 3.5). Without the tables of IDNA,
 * international names are only normalized, so a few invalid ones pass.
 */
import { percentDecoded, percentEncoded } from "./utf8.ts";

const forbidden = /[\0\t\n\r #/:<>?@[\\\]^|]/;

export function hostOf(text: string, isSpecial: boolean): string | null {
  if (text.startsWith("[") && text.endsWith("]")) return ipv6Of(text.slice(1, -1));
  if (!isSpecial) return forbidden.test(text) ? null : percentEncoded(text, /[^ -~]/gu);
  if (/^[a-z][a-z\d-]*$/.test(text)) return text;
  const name = percentDecoded(text)
    .replace(/\p{Default_Ignorable_Code_Point}/gu, "")
    .normalize("NFKC")
    .toLowerCase()
    .replaceAll("。", ".");
  if (
    name === "" ||
    forbidden.test(name) ||
    /[%\ufffd\p{Control}\p{Surrogate}\p{Noncharacter_Code_Point}]/u.test(name)
  )
    return null;
  if (/(?:^|\.)(?:\d+|0x[\da-f]*)\.?$/.test(name)) return ipv4Of(name);
  return name.replace(/[^.]+/g, (label) => (/[^ -~]/.test(label) ? punycodeOf(label) : label));
}

function numberOf(part: string): number {
  if (/^0x[\da-f]*$/.test(part)) return parseInt(`0${part.slice(2)}`, 16);
  if (/^0[0-7]*$/.test(part)) return parseInt(part, 8);
  return /^[1-9]\d*$/.test(part) ? Number(part) : NaN;
}

/** The last number fills all remaining bytes, as in 127.1. */
function ipv4Of(text: string): string | null {
  const bytes = text.replace(/\.$/, "").split(".").map(numberOf);
  const last = bytes.pop()!;
  const isValid = bytes.length < 4 && bytes.every((byte) => byte < 256) && last < 256 ** (4 - bytes.length);
  if (!isValid) return null;
  while (bytes.length < 4) bytes.push((last >>> (24 - 8 * bytes.length)) & 255);
  return bytes.join(".");
}

function ipv6Of(text: string): string | null {
  const hexadecimal = text.replace(/(?<=:)\d+(?:\.\d+){3}$/, (dotted) => {
    if (ipv4Of(dotted) !== dotted) return dotted;
    const [a, b, c, d] = dotted.split(".").map((byte) => Number(byte).toString(16).padStart(2, "0"));
    return `${a}${b}:${c}${d}`;
  });
  const halves = hexadecimal.split("::").map((half) => (half === "" ? [] : half.split(":")));
  const missing = 8 - halves.flat().length;
  const isComplete = halves.length === 1 ? missing === 0 : halves.length === 2 && missing > 0;
  if (!isComplete || !halves.flat().every((group) => /^[\da-f]{1,4}$/i.test(group))) return null;
  const groups = [...halves[0]!, ...Array<string>(missing).fill("0"), ...(halves[1] ?? [])];
  const full = groups.map((group) => parseInt(group, 16).toString(16)).join(":");
  const longestZeros = full
    .match(/\b0(?::0)+\b/g)
    ?.sort()
    .at(-1);
  return `[${longestZeros === undefined ? full : full.replace(new RegExp(`(?:^|:)${longestZeros}(?::|$)`), "::")}]`;
}

const digits = "abcdefghijklmnopqrstuvwxyz0123456789";

/** RFC 3492, section 6.3, with the constants of section 5. */
function punycodeOf(label: string): string {
  const points = Array.from(label, (sign) => sign.codePointAt(0)!);
  const basic = label.replace(/[^ -~]/g, "");
  let text = basic === "" ? "xn--" : `xn--${basic}-`;
  let handled = basic.length;
  let bias = 72;
  let delta = 0;
  for (let next = 128; handled < points.length; next++) {
    for (const point of points) {
      if (point < next) delta++;
      if (point !== next) continue;
      text += digitsOf(delta, bias);
      const damped = Math.floor(delta / (handled === basic.length ? 700 : 2));
      handled++;
      bias = biasFor(damped + Math.floor(damped / handled));
      delta = 0;
    }
    delta++;
  }
  return text;
}

function digitsOf(value: number, bias: number): string {
  const threshold = Math.min(26, Math.max(1, 36 - bias));
  if (value < threshold) return digits[value]!;
  const rest = value - threshold;
  const base = 36 - threshold;
  return digits[threshold + (rest % base)]! + digitsOf(Math.floor(rest / base), bias - 36);
}

const biasFor = (delta: number): number =>
  delta > 455 ? 36 + biasFor(Math.floor(delta / 35)) : Math.floor((36 * delta) / (delta + 38));
