/** The element that shows or plays a file, by the ending in its address. */
export function elementFor(url: string): "video" | "audio" | "img" {
  if (/\.(?:m4v|mov|mp4|ogv|webm)(?:[?#]|$)/i.test(url)) return "video";
  return /\.(?:flac|m4a|mp3|oga|ogg|opus|wav)(?:[?#]|$)/i.test(url) ? "audio" : "img";
}
