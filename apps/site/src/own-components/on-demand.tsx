"use client";
/** Every lesson loads this module, so it contains nothing else. */
import { type ComponentProps, lazy } from "react";

const Own = lazy(() => import("./own-component.tsx"));

/** The browser gets each export of a client module as a lazy component, and React rejects one that is lazy twice. */
export const OnDemand = (props: ComponentProps<typeof Own>) => <Own {...props} />;
