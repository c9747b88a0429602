"use client";
import { ErrorPage } from "../src/error-page.tsx";

/** Replaces a page after an error that no `ErrorBoundary` has caught. The layout stays. */
export default ErrorPage;
