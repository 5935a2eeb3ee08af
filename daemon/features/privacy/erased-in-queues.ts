// Removes erased people from what waits on this box in encrypted files: mails, and requests for approval.

import type { ErasedPeople } from "#books/index.ts";
import type { TextKind } from "#books/personal-data/erased-people.ts";
import type { StartupCore } from "#core.ts";
import type { UserId } from "#domain/ids.ts";
import { deleteStoredAct, loadStoredAct, type StoredAct } from "#http/approvals/hold-back.ts";
import type { Clock } from "#runtime/clock.ts";
import { rowsInTurns } from "#runtime/sheets/rows-in-turns.ts";
import { readSheetInWorker } from "#runtime/sheets/sheet-reader.ts";
import { listTexts } from "./erased-in-state.ts";

/**
 * Deletes the waiting mails to erased people, and cuts their names out of the others. A mail with an attached
 * report is deleted too, like the reports that were made in the background.
 */
export function eraseFromMails(
  { mailer, log }: Pick<StartupCore, "mailer" | "log">,
  erased: ErasedPeople,
): Promise<void> {
  return mailer.amend(({ id, mail, at }) => {
    if (at > erased.latest) return mail;
    if (erased.isMentionedIn(mail.to, at)) return undefined;
    if (mail.attachments?.length) {
      log.warn("a waiting mail was deleted: its report may name an erased person", { mail: id });
      return undefined;
    }
    const subject = erased.cutOutOf(mail.subject, at, "typed");
    const text = erased.cutOutOf(mail.text, at, "typed");
    // The HTML says the same as the text, and is made from it if it is absent.
    const { html: _html, ...plain } = mail;
    return subject === mail.subject && text === mail.text ? mail : { ...plain, subject, text };
  });
}

/**
 * Refuses and deletes the requests that wait for approval and name an erased person. They are not edited, since
 * an approver must get what the requester sent.
 */
export async function eraseFromHeldRequests(
  core: Pick<StartupCore, "accounting" | "box" | "data" | "secrets" | "clock" | "log">,
  erased: ErasedPeople,
): Promise<void> {
  const { accounting, box, clock, log } = core;
  for (const { id, at, state } of accounting.query({ name: "large-acts" })) {
    if (state === "approved" || at > erased.latest) continue;
    const stored = await loadStoredAct(core, id);
    if (!stored) continue;
    // The state's clean-up refuses a request of an erased person. The audit row of a refusal would name them.
    if (!erased.isActor(stored.call.by, at)) {
      if (!(await namesErased(stored, erased, at, clock))) continue;
      await accounting.execute({
        name: "judge-act",
        by: { kind: "box", name: box },
        act: id,
        approved: false,
      });
    }
    await deleteStoredAct(core, id);
    log.info("a request for approval was deleted: it names an erased person", { act: id });
  }
}

async function namesErased(
  { call }: StoredAct,
  erased: ErasedPeople,
  at: number,
  clock: Clock,
): Promise<boolean> {
  const isNamedIn = (text: string, kind: TextKind): boolean =>
    erased.has(text as UserId, at) || erased.isLogin(text, at) || erased.isMentionedIn(text, at, kind);
  if (listTexts([call.params, call.query, call.body]).some((text) => isNamedIn(text, "typed"))) return true;
  const { document } = call as { readonly document?: AsyncIterable<Uint8Array> };
  const rows = document ? await readSheetInWorker(document, clock) : [];
  for await (const { cells } of rowsInTurns(typeof rows === "string" ? [] : rows))
    if (cells.some((cell) => isNamedIn(cell, "label"))) return true;
  return false;
}
