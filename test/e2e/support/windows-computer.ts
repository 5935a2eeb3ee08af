// A Windows computer for tests: real PowerShell, with the stand-ins of test/fakes/windows/windows-printers.ps1.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { newDirectory, removeDirectory } from "./box-process.ts";

const standIn = join(import.meta.dirname, "../../fakes/windows/windows-printers.ps1");

interface WindowsState {
  printers: { Name: string; Comment?: string; PortName?: string; DriverName: string }[];
  /** The address of each port. */
  ports: Record<string, string>;
  roots: string[];
  /** The signed-in user's default printer, as the registry has it. */
  device: string;
  /** The values of each registry key under `Policies`. */
  policies: Record<string, Record<string, string>>;
  added: number;
  /** A pattern of the addresses at which `Add-Printer` fails. */
  failsAt?: string;
  ignoresName?: boolean;
  /** Whether a port goes with its printer. */
  dropsPorts?: boolean;
}

export interface WindowsComputer {
  readonly folder: string;
  readonly state: WindowsState;
  /** Runs a script, and checks its exit code and that Intune can take its output, which is returned. */
  run(
    script: string,
    exitCode: number,
    options?: { word?: string; env?: Record<string, string> },
  ): Promise<string>;
  /** Lists each printer as its name and its address. */
  list(): string[];
}

export async function createWindowsComputer(
  t: TestContext,
  initial: Partial<WindowsState> = {},
): Promise<WindowsComputer> {
  const folder = await newDirectory();
  t.after(() => removeDirectory(folder));
  const stateFile = join(folder, "computer.json");
  const state: WindowsState = {
    printers: [],
    ports: {},
    roots: [],
    device: "",
    policies: {},
    added: 0,
    ...initial,
  };
  const environment = {
    PATH: process.env["PATH"],
    DOTNET_ROOT: process.env["DOTNET_ROOT"],
    HOME: process.env["HOME"],
    LANG: "C.UTF-8",
    POWERSHELL_TELEMETRY_OPTOUT: "1",
    POWERSHELL_UPDATECHECK: "Off",
    SSL_CERT_FILE: join(folder, "roots.pem"),
    SSL_CERT_DIR: join(folder, "none"),
  };
  return {
    folder,
    state,
    list: () => state.printers.map(({ Name, PortName = "" }) => `${Name} at ${state.ports[PortName]}`),
    async run(script, exitCode, { word = "", env } = {}) {
      await writeFile(join(folder, "script.ps1"), script);
      await writeFile(stateFile, JSON.stringify(state));
      const command = ["-NoProfile", "-NonInteractive", "-File", standIn, "script.ps1", word];
      const [code, output, errors] = await new Promise<[unknown, string, string]>((resolve) =>
        execFile("pwsh", command, { cwd: folder, env: { ...environment, ...env } }, (error, ...streams) =>
          resolve([error ? error.code : 0, ...streams]),
        ),
      );
      assert.deepEqual({ code, errors }, { code: exitCode, errors: "" }, output + errors);
      assert.ok(output.length <= 2048, "Intune's limit");
      Object.assign(state, JSON.parse(await readFile(stateFile, "utf8")));
      return output.trim();
    },
  };
}
