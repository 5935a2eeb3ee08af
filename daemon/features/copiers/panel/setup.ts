// Turns sign-in on a copier's panel on, and saves the results of its trial.

import { defined } from "#domain/defined.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { type Copier, controlOf } from "#domain/printers/copier.ts";
import {
  type PanelSetup,
  type PanelTrial,
  type PanelTrialPart,
  panelMakes,
} from "#domain/printers/copier-panel.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { Random } from "#runtime/random.ts";
import type { CopierPoint } from "../copier-controller.ts";
import type { CopiersContext } from "../service.ts";

/** Without capitals and look-alikes, since it may be typed on a touch screen. */
const secretAlphabet = "abcdefghijkmnpqrstuvwxyz23456789";
/** 130 bits. Some copiers take no more than 29 characters. */
const secretLength = 26;

const drawSecret = (random: Random): string =>
  Array.from(random.bytes(secretLength), (byte) => secretAlphabet[byte % secretAlphabet.length]).join("");

type PanelChange = Partial<Pick<PanelSetup, "make" | "cards">> & { readonly newSecret?: boolean };

export async function setUpPanel(
  { accounting, secrets, random, panels }: CopiersContext,
  copier: Copier,
  { newSecret, ...change }: PanelChange,
  by: Actor,
): Promise<{ readonly saved: Copier; readonly secret: string | undefined } | Refusal> {
  const secret = newSecret || !copier.panel ? drawSecret(random) : undefined;
  const make = copier.panel ? undefined : panelMakes.find((each) => each === copier.profile);
  const panel = { ...defined({ make, secretHash: secret && secrets.tokenHash(secret) }), ...change };
  const saved = await accounting.execute({ name: "set-copier-panel", by, copier: copier.name, panel });
  if (isRefusal(saved)) return saved;
  await panels.sync();
  return { saved, secret };
}

export async function tryPanel(
  { accounting, panels: { server, problem } }: CopiersContext,
  copier: Copier,
  point: CopierPoint,
  { part, signal, by }: { readonly part: PanelTrialPart; readonly signal: AbortSignal; readonly by: Actor },
): Promise<Copier | Refusal> {
  const { name, title = name, panel, version } = copier;
  if (!panel || !server || problem === "no-port") return refuse("panel-off");
  if (controlOf(copier) === "none" || point.record.doubt) return refuse("copier-trial-first");
  if (part === "refused" && !panel.trial) return refuse("panel-trial-first");
  const trial = await point
    .trial<PanelTrial | Refusal>((meter) => server.runTrial({ copier, meter, part, signal }))
    .catch(() => undefined);
  if (trial === undefined) return refuse("copier-silent", { name: title });
  if (isRefusal(trial)) return trial;
  return accounting.execute({
    name: "set-copier-panel",
    by,
    copier: name,
    panel: { trial },
    ...defined({ version }),
  });
}
