import { createContext } from "react";

/** Whether the components are on an embed page. */
export const EmbedContext = createContext(false);
