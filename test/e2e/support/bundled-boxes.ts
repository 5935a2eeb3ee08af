// Prepares the bundled program from which all boxes of a test run or benchmark start.
import { boxProgramEnv, bundleTestBox } from "#test/runner/box-program.ts";
import { removeDirectory, startBoxProcess } from "./box-process.ts";

/**
 * Bundles the box program, and returns the environment for test processes that start boxes from that bundle.
 * It first starts and stops one box to fill Node's compile cache, which Node saves only on a clean exit.
 */
export async function prepareBundledBoxes(root: string): Promise<Readonly<Record<string, string>>> {
  const program = await bundleTestBox(root);
  const box = await startBoxProcess({ program });
  await box.stop();
  await removeDirectory(box.data);
  return boxProgramEnv(program);
}
