/** The page that `--html` writes. The site offers the same page, so the package `diagrams` makes it. */
export { standaloneReportPage as htmlOf } from "@lightcone/diagrams/reports";
