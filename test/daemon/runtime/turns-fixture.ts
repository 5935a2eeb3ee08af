// Lets a test check that long work yields to the event loop, and how far it has got each time.

/** Reads a value in each turn of the event loop until `work` is done. */
export async function readEachTurn<Value>(work: Promise<unknown>, read: () => Value): Promise<Value[]> {
  const isDone = work.then(() => true);
  const values: Value[] = [];
  while ((await Promise.race([isDone, new Promise(setImmediate)])) !== true) values.push(read());
  return values;
}
