// Unpacks the programs of a release, and puts another tree's box and command line in the place of its own. Its
// client, fakes and test helpers stay as they were.
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { replaceTexts } from "#test/rig/checkout.ts";
import { boxProgramEnv, bundleTestBox } from "#test/runner/box-program.ts";
import { etcdBinary } from "#test/setup/etcd.ts";
import { unpackCommit } from "../release-checkout.ts";

/** The code that old programs run against. */
export interface NewCode {
  readonly root: string;
  /** Its bundled box. */
  readonly program: string;
}

export interface OldCheckout extends AsyncDisposable {
  readonly root: string;
  /** The environment in which its programs start their boxes from the new code. */
  readonly env: Readonly<Record<string, string>>;
}

const repository = join(import.meta.dirname, "../../..");
const git = (...args: string[]): string =>
  execFileSync("git", ["-C", repository, ...args], { encoding: "utf8" }).trim();

export const bundleNewCode = async (root: string): Promise<NewCode> => ({
  root,
  program: await bundleTestBox(root, "box-for-old-programs"),
});

/** Unpacks the commit that added a sample, such as `data-2`, and thus the script that wrote it. */
export async function checkOutWithNewCode(sample: string, code: NewCode): Promise<OldCheckout> {
  const commit = git("log", "-1", "--format=%H", "--diff-filter=A", "--", `test/released/${sample}.json`);
  const root = await unpackCommit(commit, ["image", "test"]);
  await forwardEntryPoints(root, code);
  await allowAdditionsInAnswers(root);
  const env = { ...boxProgramEnv(code.program), QUOIN_ETCD: etcdBinary() ?? "" };
  return { root, env, [Symbol.asyncDispose]: () => rm(root, { recursive: true, force: true }) };
}

async function forwardEntryPoints(root: string, code: NewCode): Promise<void> {
  const forward = (file: string): Promise<void> =>
    writeFile(join(root, file), `export * from ${JSON.stringify(join(code.root, file))};\n`);
  await forward("daemon/main.ts");
  // Tests run most commands in their own process.
  await forward("daemon/cli/index.ts");
  // A script that records a cluster would unpack its release once more. It also relays the boxes' traffic, so it
  // loads the commands before they start: loading them at first use cuts the boxes off on a busy machine.
  await writeFile(
    join(root, "test/released/release-checkout.ts"),
    `import { loadCommands } from "../../daemon/cli/index.ts";
    await loadCommands();
    export const checkOutLastRelease = async () =>
      ({ program: ${JSON.stringify(code.program)}, async [Symbol.asyncDispose]() {} });\n`,
  );
  // A program that finds yet another way to an old box thus fails, instead of proving nothing.
  await rm(join(root, "daemon/box.ts"));
}

/** From the fifth release on, the helpers check each answer against the release's own OpenAPI document. */
async function allowAdditionsInAnswers(root: string): Promise<void> {
  const file = "test/runner/answer-schemas.ts";
  if (!existsSync(join(root, file))) return;
  const document = 'buildOpenApiDocument(contract, "")';
  const additions = JSON.stringify(import.meta.resolve("./additions.ts"));
  await replaceTexts(root, [[file, document, `(await import(${additions})).allowAdditions(${document})`]]);
}
