/** The lesson of `examples/listings.tsx`. If a test has served its HTML, React takes that over, as on the site. */
import { hydrateRoot } from "react-dom/client";
import { Listings } from "./examples/listings.tsx";
import { showPage } from "./show-page.tsx";

const root = document.querySelector("#root")!;
if (root.hasChildNodes()) hydrateRoot(root, <Listings slug="served" />);
else showPage("listings", (slug) => <Listings slug={slug} />);
