/** The released names of `lightcone/notebook/module-names`. This list is frozen: only its paths may change. */
export {
  coursePrefix,
  courseSources,
  isCourseModule,
  isSameCode,
  mayImport,
  moduleName,
  packageTypes,
  projectNeeds,
  publicName,
  withOldNames,
} from "../module-names.ts";
