// Starts the terminals: their sessions, the devices that they use, and those that the settings name.
import type { BlockList } from "node:net";
import type { Config } from "../../../config/index.ts";
import type { Accounting } from "../../accounting.ts";
import { PaymentDevices } from "../tills/devices/payment-devices.ts";
import { Copiers } from "../copiers/copiers.ts";
import type { BoxRole } from "../../domain/box.ts";
import type { CutOff } from "../../domain/cut-off.ts";
import type { Queue } from "../../domain/printing.ts";
import { CardBinding } from "../people/card-binding.ts";
import { CardClaims } from "../people/card-claims.ts";
import { CardReading } from "../people/card-reading.ts";
import type { Secrets } from "../../runtime/secrets.ts";
import type { SignIn } from "../sign-in/sign-in.ts";
import { SnmpSession } from "../../printing/printers/snmp/session.ts";
import { snmpUser } from "../../printing/printers/snmp/user.ts";
import { Visits } from "../people/visits.ts";
import type { Printing } from "../../printing/start.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Log } from "../../runtime/log.ts";
import type { Random } from "../../runtime/random.ts";
import { TerminalVisits } from "../scans/terminal-visits.ts";
import type { Shutdown } from "../../runtime/shutdown.ts";
import { say } from "../../words/index.ts";
import { BoxDevices } from "./devices.ts";
import { createTerminalService } from "./terminal-service.ts";
import { RunningTerminals } from "./running-terminals.ts";
import { zoneOf } from "../system/site.ts";
import type { BoxId, PrinterName, TerminalName } from "../../domain/ids.ts";
import type { Actor } from "../../domain/ledger.ts";
import { isRefusal } from "../../domain/refusal.ts";

interface OpenTerminalsParts {
  readonly data: string;
  readonly accounting: Accounting;
  readonly box: BoxId;
  readonly random: Random;
  readonly printing: Printing;
  readonly signIn: SignIn;
  readonly secrets: Pick<Secrets, "cardIndex" | "codeIndex" | "codeIndexes" | "mac">;
  /** Role of the box: observers sell no cards. */
  readonly role: BoxRole;
  readonly cutOff: CutOff;
  readonly config: Config;
  readonly clock: Clock;
  readonly log: Log;
  readonly shutdown: Shutdown;
}

/** Builds the terminals of this box with their service, their payment devices and their copiers. */
export function openTerminals(parts: OpenTerminalsParts) {
  const { data, accounting, printing, signIn, secrets, cutOff, config, clock, log, shutdown } = parts;
  const buyers = new Visits(parts);
  const payments = new PaymentDevices({
    ...parts,
    nameOf: (number) => say(config.language, "coins.card", { number }),
    ...(parts.role === "observer" ? {} : { beginVisit: () => buyers.beginAtTerminal(config.language) }),
    log: log.child("cash"),
    zone: zoneOf(config),
    titleOf: (terminal, kind) => say(config.language, `coins.${kind}`, { terminal }),
  });
  shutdown.add("payment devices", async () => payments.close());
  const copiers = openCopiers(parts);
  shutdown.add("copiers", () => copiers.close());
  const cardReading = new CardReading(clock);
  const cardClaims = new CardClaims(clock, log.child("people"));
  const binding = new CardBinding({ accounting, secrets, clock, claims: cardClaims });
  const service = createTerminalService({
    ...printing,
    accounting,
    payments,
    copiers,
    signIn,
    cardReading,
    binding,
    clock,
    asksSecondFactor: config.people.secondFactor,
  });
  const visits = new TerminalVisits(clock);
  const terminals = new RunningTerminals({
    visits,
    accounting,
    clock,
    log,
    currency: config.currency,
    zone: zoneOf(config),
    service,
    cutOff,
    monitor: printing.monitor,
  });
  shutdown.add("terminals", () => terminals.close());
  const closed = (port: number): BlockList => printing.guard.at(port);
  const devices = new BoxDevices({
    config,
    data,
    accounting,
    running: terminals,
    payments,
    closed,
    clock,
    log: log.child("devices"),
  });
  shutdown.add("devices", () => devices.close());
  const identify = (queue: Queue): void => terminals.identify(queue);
  const stay = (terminal: TerminalName): void => terminals.handle(terminal)?.stay();
  return { devices, copiers, cardReading, cardClaims, identify, visits, stay };
}

function openCopiers({ printing, config, clock, random, ...parts }: OpenTerminalsParts): Copiers {
  const session =
    config.snmp.user === "" ? {} : { session: new SnmpSession(snmpUser(config.snmp), { clock, random }) };
  return new Copiers({
    ...parts,
    clock,
    random,
    guard: printing.guard,
    simulated: config.devices.simulated,
    titleOf: (service) => say(config.language, `copier.title.${service}`),
    nextNumber: () => printing.spool.nextNumber(),
    snmp: { clock, random, access: config.snmp, guard: printing.guard, ...session },
  });
}

interface SetTerminalsParts {
  readonly accounting: Accounting;
  readonly config: Pick<Config, "terminals">;
  readonly box: BoxId;
  readonly log: Log;
}

/** Sets up the terminals of the settings file as it says, as soon as their printers are; those made by command stay as they are. */
export async function setTerminals({ accounting, config, box, log }: SetTerminalsParts): Promise<void> {
  const waiting = new Set(
    config.terminals.map(({ name, printers }) => ({
      name: name as TerminalName,
      printers: printers as PrinterName[],
    })),
  );
  const by: Actor = { kind: "box", name: box };
  const tryAll = async (): Promise<void> => {
    for (const terminal of waiting) {
      const outcome = await accounting.propose({ name: "set-terminal", by, terminal });
      if (!isRefusal(outcome)) waiting.delete(terminal);
    }
  };
  // A box that is cut off goes on with the terminals it knows.
  await tryAll().catch((error: unknown) => log.warn("terminals not set up yet", { error }));
  for (const { name } of waiting) log.warn("terminal waits for its printers to be added", { terminal: name });
  let last = Promise.resolve();
  const unfollow = accounting.follow((fact) => {
    if (fact.kind !== "config") return;
    if (waiting.size === 0) unfollow();
    else last = last.then(tryAll).catch((error: unknown) => log.warn("terminal not set up yet", { error }));
  });
}
