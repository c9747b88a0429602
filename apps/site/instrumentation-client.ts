/** Next runs this file in the browser before React starts. */
import { guardDoubleClicks } from "./src/double-clicks.ts";
import { keepAddress } from "./src/keep-address.ts";
import { keepFolds } from "./src/keep-folds.ts";
import { tolerateTranslation } from "./src/translation.ts";

guardDoubleClicks(window);
keepAddress(history);
keepFolds(window);
tolerateTranslation(document);
