/** Slides with one scene, whose cell the test runs in its own process. */
import { AskRunContext } from "../src/figures/context.ts";
import { Scene } from "../src/figures/player/scene.tsx";
import { Notebook, Slides } from "../src/index.ts";
import { showPage } from "./show-page.tsx";

void runCell().then(({ data }) =>
  showPage("game", (slug) => (
    <main>
      <article className="lesson">
        <header className="lesson-head">
          <h1>Questions</h1>
        </header>
        <Notebook lesson={{ slug, cells: [] }} urls={{ sandbox: "/sandbox", entryPoints: "/doors.json" }}>
          <Slides />
          <div className="prose">
            <h2 id="game">Game</h2>
            <div>
              <AskRunContext value={runCell}>
                <Scene execution={data as object} />
              </AskRunContext>
            </div>
            <h2 id="end">End</h2>
            <p>That is all.</p>
          </div>
        </Notebook>
      </article>
    </main>
  )),
);
