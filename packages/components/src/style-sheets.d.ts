/** A style sheet that the bundler loads together with the module that imports it. */
declare module "*.css";
