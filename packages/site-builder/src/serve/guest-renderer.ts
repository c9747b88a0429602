import { startRenderer, type Course, type Renderer } from "../render/renderer.ts";

const hiddenReason = "The course has a mistake. Its author can find it with `npx --no lightcone check`.";

/**
 * Renders an author's course for other people, who come through a tunnel, for example. They get no drafts or private notes, and no
 * error messages, which may quote them. Most authors have no guests, so the process starts at the first request.
 */
export function openGuestRenderer(course: Course): Pick<Renderer, "render" | "close"> {
  let started: Promise<Renderer> | undefined;
  return {
    async render(path, headers) {
      const renderer = await (started ??= startRenderer({ ...course, showsDrafts: false }));
      const rendered = await renderer.render(path, headers).catch(() => null);
      if (rendered === null || listsMistakes(rendered)) throw new Error(hiddenReason);
      return rendered;
    },
    async close() {
      const renderer = await started?.catch(() => undefined); // its requests have reported the failure
      await renderer?.close();
    },
  };
}

/** `/pages.json` answers with the mistakes of the course instead of failing. */
const listsMistakes = ({ type, body }: { type: string; body: Buffer }): boolean =>
  type.startsWith("application/json") && String(body).startsWith('{"problem":');
