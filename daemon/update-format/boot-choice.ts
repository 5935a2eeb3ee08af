// Chooses the slot that the next start takes, in the loader's own file: GRUB's environment block. Pure.

/** The system lies in two slots: an update goes into the one that does not run. */
export type Slot = "a" | "b";
/** Returns the other of the two slots. */
export const otherSlot = (slot: Slot): Slot => (slot === "a" ? "b" : "a");

/** GRUB takes no other size. */
const blockBytes = 1024;
const head = "# GRUB Environment Block\n";

export type Environment = ReadonlyMap<string, string>;

/** Empty where the file is none: the loader then starts slot a. */
export function environmentIn(block: Uint8Array): Environment {
  const text = Buffer.from(block).toString("latin1");
  if (!text.startsWith(head)) return new Map();
  return new Map(
    Array.from(text.slice(head.length).matchAll(/^([a-z_]+)=(.*)$/gm), ([, name = "", value = ""]) => [
      name,
      value,
    ]),
  );
}

/** Text fits into the first sector of the disk, which is written as a whole or not at all. */
export function environmentBlock(environment: Environment): Buffer {
  const lines = Array.from(environment, ([name, value]) => `${name}=${value}\n`).join("");
  if (/[\\"]/.test(lines) || head.length + lines.length > blockBytes / 2)
    throw new Error("the loader's environment takes short plain words");
  return Buffer.from((head + lines).padEnd(blockBytes, "#"), "latin1");
}

/** The next start tries `slot`, once. */
export const trying = (environment: Environment, slot: Slot): Environment =>
  new Map([...environment, ["trial", slot]]);

/** Every start takes `slot` from now on. */
export const proven = (environment: Environment, slot: Slot): Environment =>
  new Map([...environment, ["slot", slot], ["trial", ""]]);

/** Reads from the kernel's arguments which slot runs, and whether it is on trial; undefined: this machine has no slots. */
export function runningSlot(
  kernelArguments: string,
): { readonly slot: Slot; readonly onTrial: boolean } | undefined {
  const words = kernelArguments.trim().split(/\s+/);
  const slot = (["a", "b"] as const).find((each) => words.includes(`quoin.slot=${each}`));
  return slot && { slot, onTrial: words.includes("quoin.trial") };
}
