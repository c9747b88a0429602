"use client";
import { lazy } from "react";

/** Every lesson loads this module, so it contains nothing else. */
export const OnDemand = lazy(() => import("./own-component.tsx"));
