/** Next runs this file in the browser before React starts. */
import { tolerateTranslation } from "./src/translation.ts";

tolerateTranslation(document);
