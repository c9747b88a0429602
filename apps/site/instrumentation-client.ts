/** Next runs this file in the browser before React starts. */
import { keepAddress } from "./src/keep-address.ts";
import { tolerateTranslation } from "./src/translation.ts";

keepAddress(history);
tolerateTranslation(document);
