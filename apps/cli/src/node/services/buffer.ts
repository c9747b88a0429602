/** The `Buffer` of npm's package. Node's own would share a pool with the test, and `allocUnsafe` would differ between runs. */
import portable from "buffer/index.js";

export const { Buffer } = portable;

// The package lacks the encoding "base64url", but its "base64" reads both alphabets.
const isForUrls = (encoding: unknown) =>
  typeof encoding === "string" && encoding.toLowerCase() === "base64url";
const known = <Value>(encoding: Value) => (isForUrls(encoding) ? "base64" : encoding);

const { byteLength, isEncoding } = Buffer;
const { toString, write } = Buffer.prototype;

Buffer.isEncoding = (encoding) => isEncoding(known(encoding));
Buffer.byteLength = (text, encoding) => byteLength(text, known(encoding));
Buffer.prototype.write = function (text, ...rest) {
  return Reflect.apply(write, this, [text, ...rest.map(known)]) as number;
};
Buffer.prototype.toString = function (encoding, start, end) {
  const text = toString.call(this, known(encoding), start, end);
  return isForUrls(encoding) ? text.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "") : text;
};
