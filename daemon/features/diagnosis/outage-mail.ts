// Mails that boxes are cut off. Without a majority no incident can be recorded, so the boxes that still reach each
// other choose one of them to send it.
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import type { BoxRecord } from "#domain/boxes/box.ts";
import { sendMailOrder } from "#features/notifications/index.ts";
import { replaceFile } from "#runtime/files.ts";
import { formatDate } from "#words/format.ts";
import { languages, say } from "#words/index.ts";
import { nameBoxes } from "./findings/cluster.ts";
import { type BoxReport, listBoxesToAsk } from "./other-boxes.ts";
import type { DiagnosisContext } from "./service.ts";

/** Holds when the outage that this box has mailed began, so that a restart does not mail it again. */
const fileOf = ({ data }: DiagnosisContext): string => join(data, "mailed-outage");

export const readMailedOutage = (context: DiagnosisContext): Promise<number | undefined> =>
  readFile(fileOf(context), "utf8").then(
    (text) => Number(text) || undefined,
    () => undefined,
  );

/** A box that a voter has refused is reported by that voter. */
const mayMailOutage = ({ mailer, cutOff }: DiagnosisContext): boolean =>
  mailer.isSetUp && (cutOff.shutOut() ?? "expired") === "expired";

const topicOfOutage = "outage";

export async function readOutageMailState(context: DiagnosisContext): Promise<BoxReport["outageMail"]> {
  if (!mayMailOutage(context) || context.cluster.contact().cutOffSince === undefined) return "unable";
  return (await readMailedOutage(context)) === undefined ? "able" : "sent";
}

/** Sends the mail, unless another box has done so or comes first. */
export async function mailOutage(context: DiagnosisContext, since: number): Promise<void> {
  const goesFirst = async ({ id }: BoxRecord): Promise<boolean> => {
    const { outageMail } = (await context.otherBoxes.fetchReport(id, context.config.language)) ?? {};
    return outageMail === "sent" || (outageMail === "able" && id < context.box);
  };
  if (!mayMailOutage(context) || (await Promise.all(listBoxesToAsk(context).map(goesFirst))).includes(true))
    return;
  await send(context, since, false);
  await replaceFile(fileOf(context), String(since));
}

/** After an outage, drops its mail if that never left. A mail that did leave is followed by its own "Solved". */
export async function dropUnsentOutageMail(context: DiagnosisContext): Promise<void> {
  const { mailer } = context;
  if (!mailer.pending().some(({ topic }) => topic === topicOfOutage)) return;
  await mailer.withdraw(topicOfOutage);
  await rm(fileOf(context), { force: true });
  await mailer.retry("waiting");
}

export async function mailEndOfOutage(context: DiagnosisContext, since: number): Promise<void> {
  await send(context, since, true);
  await rm(fileOf(context), { force: true });
}

function send(context: DiagnosisContext, since: number, isOver: boolean): Promise<void> {
  const { box, cluster, clock, zone } = context;
  const name = nameBoxes(context, [box]);
  // The fault may lie with either side, so the subject names both.
  const silent = isOver
    ? ""
    : nameBoxes(
        context,
        cluster.silent().map(({ id }) => id),
      );
  const texts = languages.map((language) => {
    const cutOff = say(language, "findings.outage", { name, since: formatDate(language, since, zone) });
    const sentence = silent
      ? `${say(language, "findings.outage.silent", { names: silent })} ${cutOff}`
      : cutOff;
    return [language, { sentence, remedy: say(language, "doctor.box-cut-off.remedy", { box: name }) }];
  });
  const id = `box-cut-off ${box} ${since}${isOver ? " over" : ""}`;
  const order = { id, at: clock.now(), texts: Object.fromEntries(texts), since, isOver };
  return sendMailOrder(context, { ...order, kind: "incident" }, isOver ? undefined : topicOfOutage);
}
