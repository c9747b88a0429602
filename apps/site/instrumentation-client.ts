/** Next runs this file in the browser before React starts. */
import { guardDoubleClicks } from "./src/double-clicks.ts";
import { keepAddress } from "./src/keep-address.ts";
import { tolerateTranslation } from "./src/translation.ts";

guardDoubleClicks(window);
keepAddress(history);
tolerateTranslation(document);
