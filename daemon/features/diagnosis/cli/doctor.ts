// The `doctor` command, which lists problems and their remedies. It checks the local machine, and asks the
// running box for its own findings.
import { type Context, command, type Lines, type Output, type Settings, text } from "#cli/declare.ts";
import { isFault } from "#runtime/faults.ts";
import type { Key } from "#words/en.ts";
import { summarizeFindings } from "#words/problems/findings.ts";
import { fill } from "#words/say.ts";
import type { FindingView, StatusView } from "../routes/status.ts";

export const doctorCommand = command("doctor", {
  options: { config: text("cli.option.config") },
  run: (context, { config }) => runDoctor(context, config),
});

type Device = StatusView["devices"][number];

interface BoxReport {
  readonly findings: readonly FindingView[];
  readonly devices: readonly Device[];
}

async function runDoctor(context: Context, config: string | undefined): Promise<Output> {
  // These checks load much of the daemon, which every other command would wait for.
  const { checkMachine } = await import("./doctor-machine-checks.ts");
  const box = await fetchBoxReport(context);
  const settings = context.local ? await loadSettings(context, config) : undefined;
  const machine = settings
    ? await checkMachine(context, settings, typeof box === "string" ? box : "answers")
    : [];
  const { findings: found, devices } = typeof box === "string" ? { findings: [], devices: [] } : box;
  const findings = [...machine, ...found];
  const drivers = settings?.drivers ?? [];
  const needs = findings.filter((finding) => finding.level === "needs");
  const advice = findings.filter((finding) => finding.level === "advice");
  const lines = [
    formatEquipment(context, devices, drivers),
    ...needs.flatMap((finding) => [`✗ ${finding.sentence}`, `  → ${finding.remedy}`]),
    ...advice.flatMap((finding) => [`· ${finding.sentence}`, `  → ${finding.remedy}`]),
    summarizeFindings(context.language, findings),
  ];
  return {
    value: { ok: needs.length === 0, running: typeof box !== "string", findings, devices, drivers },
    lines,
    code: needs.length === 0 ? 0 : 1,
  };
}

/** Formats the lines that list the attached devices and the available device drivers. */
function formatEquipment(
  { say, language }: Context,
  devices: readonly Device[],
  drivers: readonly string[],
): Lines {
  const states = devices.map(({ name, state }) => fill(language, `cli.device-${state}` as Key, { name }));
  return [
    devices.length > 0 && say("cli.doctor-devices", { devices: states.join(", ") }),
    drivers.length > 0 && say("cli.doctor-drivers", { drivers: drivers.join(", ") }),
  ];
}

const loadSettings = (context: Context, config: string | undefined): Promise<Settings> =>
  context.io
    .settings(config, context.data)
    .catch((error: unknown) => ({ listens: [], problems: [String(error)], drivers: [] }));

/** Timeout for the box's answers, so that a hung box does not hang `quoin doctor`. */
const answerTimeoutMs = 4_000;

/**
 * Fetches the problems and advice that the box reports about itself. For the box on this machine, returns
 * "absent" if it is not running and "silent" if it times out. For a remote box, these errors are thrown
 * instead.
 */
async function fetchBoxReport(context: Context): Promise<BoxReport | "absent" | "silent"> {
  const client = context.clientWithin(answerTimeoutMs);
  try {
    const { findings } = await client.call("GET /api/v1/findings");
    const { devices } = await client.call("GET /api/v1/status");
    return { findings, devices };
  } catch (error) {
    if (!context.local) throw error;
    if (isFault(error, "not-running")) return "absent";
    if (isFault(error, "timeout")) return "silent";
    throw error;
  }
}
