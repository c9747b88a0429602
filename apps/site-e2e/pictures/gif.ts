/** Encodes screenshots as a looping GIF, which GitHub plays in a README. */
import sharp from "sharp";

export type Frame = { readonly png: Buffer; readonly durationMs: number };

/**
 * The pictures must have the same size. Sixteen colors for each frame nearly halve the file. Dithering is off, because it makes
 * flat colors noisy and the file large.
 */
export function encodeGif(frames: readonly Frame[]): Promise<Buffer> {
  const pictures = frames.map(({ png }) => png);
  const delay = frames.map(({ durationMs }) => durationMs);
  return sharp(pictures, { join: { animated: true } })
    .gif({ delay, loop: 0, colours: 16, dither: 0 })
    .toBuffer();
}
