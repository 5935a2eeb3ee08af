// Syncs a whole file system by running `sync -f`, because Node has no syncfs. One long-lived shell runs the
// command for all requests, so that this process does not have to fork each time. A fork makes this process's
// memory copy-on-write, and the resulting page faults cost more than the sync.
import { type ChildProcessByStdio, spawn } from "node:child_process";
import { once } from "node:events";
import type { Readable, Writable } from "node:stream";

const script = "while read -r _; do if sync -f .; then echo y; else echo n; fi; done";

export class FileSystemSync {
  readonly #directory: string;
  #shell: ChildProcessByStdio<Writable, Readable, null> | undefined;
  #onResult: ((isSynced: boolean) => void) | undefined;

  /** `directory` is any directory on the file system to sync. */
  constructor(directory: string) {
    this.#directory = directory;
  }

  /** Only one call at a time. Rejects if the sync fails or the shell cannot be started. */
  sync(): Promise<void> {
    this.#shell ??= this.#start();
    const { stdin } = this.#shell;
    return new Promise((resolve, reject) => {
      this.#onResult = (isSynced) =>
        isSynced ? resolve() : reject(new Error("the disk could not be synced"));
      stdin.write("\n");
    });
  }

  async close(): Promise<void> {
    const shell = this.#shell;
    if (!shell) return;
    const ended = once(shell, "exit");
    shell.stdin.end();
    await ended;
  }

  #start(): ChildProcessByStdio<Writable, Readable, null> {
    const shell = spawn("sh", ["-c", script], { cwd: this.#directory, stdio: ["pipe", "pipe", "ignore"] });
    const ended = (): void => {
      this.#shell = undefined;
      this.#onResult?.(false);
    };
    shell.once("error", ended).once("exit", ended);
    shell.stdin.on("error", () => {}); // the exit handler reports the failure
    shell.stdout
      .setEncoding("latin1")
      .on("data", (output: string) => this.#onResult?.(output.startsWith("y")));
    return shell;
  }
}
