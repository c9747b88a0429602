import type { Answer } from "../../checks/applications.ts";
import { append, cas, get, put } from "../../checks/operations.ts";
import { every, mixed, storeChecks } from "../../checks/store.ts";

export const checks = (answer: Answer) =>
  storeChecks(answer, {
    "put-and-get": {
      sentence: 'get returns the latest put of its key, or "" if there is none',
      advice: {
        "no progress":
          "The client must send the operation to the server, the server must send the result back, and the client must reply. Which step is missing?",
        "not linearizable":
          'A put must replace the value of its own key, even with "". A get returns that value, or "" for a new key.',
      },
      scripts: {
        c1: every(5, put("x", "1"), get("x"), get("y"), put("y", "2"), get("x"), put("x", ""), get("x")),
      },
    },
    append: {
      sentence: "append returns the whole new value",
      advice: {
        "not linearizable":
          "An append adds to the end of the stored value, and returns the value after that change.",
      },
      scripts: { c1: every(5, append("x", "a;"), append("x", "b;"), append("x", "b;"), get("x")) },
    },
    cas: {
      sentence: "cas changes only the expected value",
      advice: {
        "not linearizable":
          "A cas writes only if the current value equals the expected one, and returns whether it did.",
      },
      scripts: { c1: every(5, cas("x", "", "1"), cas("x", "", "2"), get("x"), cas("x", "1", "3"), get("x")) },
    },
    "empty-strings": {
      sentence: '"" is a key, a value and a result like any other',
      advice: {
        "not linearizable":
          'JavaScript treats "" as false. Does an if or an || mistake an empty key, value or result for a missing one?',
      },
      scripts: {
        c1: [
          ...every(5, append("", ""), put("", "1"), get(""), get("x"), append("", ""), cas("", "", "2")),
          ...every(
            5,
            cas("", "1", ""),
            get(""),
            put("", "0"),
            cas("", "", "2"),
            get(""),
            put("", ""),
            get(""),
          ),
        ],
      },
    },
    "three-clients": { sentence: "three clients see one store", scripts: mixed, seeds: 10 },
  });
