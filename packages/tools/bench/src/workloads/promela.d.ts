declare module "*.pml" {
  const text: string;
  export default text;
}
