/** A page with one picture, named by `?what`, for browser tests. */
import { useState } from "react";
import { AskRunContext } from "../src/diagram/context.ts";
import { OpeningContext } from "../src/diagram/debug/debug-context.ts";
import { OnSelectContext } from "../src/diagram/selection.ts";
import { ShownView } from "../src/diagram/shown/shown-view.tsx";
import { askGreeting } from "./examples/forked.ts";
import { longGreeting, greeting } from "@lightcone/notebook-files/test/greeting";
import { history, refuted, swept } from "@lightcone/notebook-files/test/shown";
import { SpaceTime } from "../src/index.ts";
import { showPage } from "./show-page.tsx";

/** A run that the reader replaces, as a slider does. */
function Changing() {
  const [greetings, setGreetings] = useState(300);
  return (
    <>
      <button onClick={() => setGreetings(400)}>Run longer</button>
      <button onClick={() => setGreetings(10)}>Run shorter</button>
      <Greetings greetings={greetings} />
    </>
  );
}

const runs = new Map([10, 300, 400].map((greetings) => [greetings, longGreeting(greetings)]));
const Greetings = ({ greetings }: { readonly greetings: number }) => (
  <SpaceTime execution={runs.get(greetings)!} />
);

const requested = {
  ...greeting,
  clients: 2,
  messages: greeting.messages.map(() => ({ type: "Request", id: "c1-1" })),
};

/** A run whose viewer throws, until the reader replaces it. */
function Failing() {
  const [execution, setExecution] = useState(greeting);
  const onSelect = () => {
    if (execution === greeting) throw new Error("The viewer fails.");
  };
  return (
    <OnSelectContext value={onSelect}>
      <button onClick={() => setExecution(runs.get(10)!)}>Run again</button>
      <OpeningContext value={{ event: 1, failure: null }}>
        <SpaceTime execution={execution} />
      </OpeningContext>
    </OnSelectContext>
  );
}

const pictures = {
  failing: <Failing />,
  violated: <SpaceTime execution={{ ...greeting, violations: [{ property: "all is well", event: 3 }] }} />,
  followed: (
    <OpeningContext value={{ event: 3, failure: null, request: "c1-1" }}>
      <SpaceTime execution={requested} />
    </OpeningContext>
  ),
  changing: <Changing />,
  disturbed: (
    <AskRunContext value={askGreeting}>
      <SpaceTime execution={greeting} caption="A greets B" />
    </AskRunContext>
  ),
  short: <SpaceTime execution={greeting} caption="A greets B" />,
  long: <SpaceTime execution={longGreeting(3_000)} caption="A and B greet" />,
  exploration: <ShownView kind="exploration" data={refuted} caption="Explored" />,
  history: <ShownView kind="history" data={history} caption="Seen" />,
  sweep: <ShownView kind="sweep" data={swept} caption="Swept" />,
};

showPage("short", (what) => (
  <main>
    <h1>A picture</h1>
    {pictures[what as keyof typeof pictures]}
  </main>
));
