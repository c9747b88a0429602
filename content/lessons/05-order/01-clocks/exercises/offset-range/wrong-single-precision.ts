/** The readings can have fractions, and the clocks can be years apart. Does your arithmetic keep them exact? */
function offsetRange(t1: number, t2: number, t3: number, t4: number) {
  return { least: Math.fround(t3 - t4), most: t2 - t1 };
}
