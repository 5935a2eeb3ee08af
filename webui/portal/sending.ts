// Uploads documents: one after the other, each with its progress, and its end in a sentence. Another tab of the portal does not stop them,
// and failed ones can be sent again.
import type { QueryClient } from "@tanstack/react-query";
import { useSyncExternalStore } from "react";
import { address, Problem } from "../shared/api.ts";
import { plainName, shortened } from "../shared/names.ts";
import { sendFile } from "../shared/send-file.ts";
import { asSendable } from "./picture.ts";

export interface Sending {
  readonly key: number;
  readonly name: string;
  readonly file: File;
  /** `again`: the same file was sent already; it waits for a yes. `done`: it waits in the list, as a job. */
  readonly state:
    | { readonly is: "waits" | "again" | "empty" | "canceled" | "cut" | "done" }
    | { readonly is: "too-large"; readonly most: number }
    | { readonly is: "sends"; readonly percent: number }
    | { readonly is: "refused"; readonly error: Problem };
}

/** The contract's longest title. */
const longestTitle = 200;
/** A folder dropped by a slip is not a thousand jobs. */
const mostAtOnce = 50;

interface Sendings {
  readonly all: readonly Sending[];
  /** Files beyond what is taken at once, of the last choice. */
  readonly refused: number;
}

let now: Sendings = { all: [], refused: 0 };
let keys = 0;
let current: { readonly key: number; readonly stop: () => void } | undefined;
const listeners = new Set<() => void>();

function change(all: readonly Sending[], refused = now.refused): void {
  now = { all, refused };
  for (const told of listeners) told();
}

const become = (key: number, state: Sending["state"]): void =>
  change(now.all.map((one) => (one.key === key ? { ...one, state } : one)));

/** Returns the uploads of this page, and draws the component again when they change. */
export const useSendings = (): Sendings =>
  useSyncExternalStore(
    (told) => {
      listeners.add(told);
      return () => listeners.delete(told);
    },
    () => now,
  );

/** Queues files for upload. `most`: the largest document the box takes, where it is known. */
export function add(files: readonly File[], most: number | undefined, client: QueryClient): void {
  const taken = files.slice(0, mostAtOnce);
  const added = taken.map((file) => ({
    key: keys++,
    file,
    name: plainName(file.name),
    state: judged(file, most),
  }));
  change([...now.all, ...added], files.length - taken.length);
  void next(client);
}

function judged(file: File, most: number | undefined): Sending["state"] {
  if (file.size === 0) return { is: "empty" };
  if (most !== undefined && file.size > most) return { is: "too-large", most };
  const sent = now.all.some(
    ({ file: other, state }) =>
      isSame(file, other) && (state.is === "done" || state.is === "sends" || state.is === "waits"),
  );
  return { is: sent ? "again" : "waits" };
}

const isSame = (a: File, b: File): boolean => a.name === b.name && a.size === b.size;

/** Anew, or although it was sent already. */
export function sendAgain(key: number, client: QueryClient): void {
  become(key, { is: "waits" });
  void next(client);
}

/** Cancels an upload, and stops its request where it is under way. */
export function cancel(key: number): void {
  if (current?.key === key) current.stop();
  become(key, { is: "canceled" });
}

/** Removes an upload from the list. */
export const forget = (key: number): void => change(now.all.filter((one) => one.key !== key));

addEventListener("beforeunload", (event) => {
  // The browser asks before it drops a running upload.
  if (current) event.preventDefault();
});

async function next(client: QueryClient): Promise<void> {
  const first = now.all.find(({ state }) => state.is === "waits");
  if (current || !first) return;
  const { key, file, name } = first;
  const request = new XMLHttpRequest();
  current = { key, stop: () => request.abort() };
  become(key, { is: "sends", percent: 0 });
  const to = address("POST /api/v1/me/documents", {}, { title: shortened(name, longestTitle) || "document" });
  const ended = await sendFile(request, to, await asSendable(file), (percent) =>
    become(key, { is: "sends", percent }),
  ).then(
    (): Sending["state"] => ({ is: "done" }),
    (error: unknown): Sending["state"] =>
      error instanceof Problem ? { is: "refused", error } : { is: "cut" },
  );
  current = undefined;
  if (now.all.some((one) => one.key === key && one.state.is === "sends")) become(key, ended);
  void client.invalidateQueries({ queryKey: ["me"] });
  void next(client);
}
