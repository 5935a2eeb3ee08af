// Upload queue: sends documents one at a time and tracks each one's progress and outcome. Uploads continue
// when the user switches portal tabs, and failed ones can be retried.
import type { QueryClient } from "@tanstack/react-query";
import { useSyncExternalStore } from "react";
import { apiUrl, Problem } from "#shared/api.ts";
import { maxLengthOf } from "#shared/limits.ts";
import { sanitizeName, truncateText } from "#shared/names.ts";
import { refetchAfterChange } from "#shared/queries.ts";
import { sendFile } from "#shared/send-file.ts";
import { meQuery } from "../me-query.ts";
import { toUploadable } from "./picture.ts";

export interface Upload {
  readonly key: number;
  readonly name: string;
  readonly file: File;
  /**
   * State of one upload. `again` means that the same file was already sent, so the user must confirm sending
   * it again. `done` means that the box has accepted the file as a job.
   */
  readonly state:
    | { readonly is: "waits" | "again" | "empty" | "canceled" | "cut" | "done" }
    | { readonly is: "too-large"; readonly most: number }
    | { readonly is: "sends"; readonly percent: number }
    | { readonly is: "refused"; readonly error: Problem };
}

/** The API's limit on a title's length. */
const maxTitleLength = maxLengthOf("POST /api/v1/me/documents", "title");
/** Limit on files per batch, so that a folder dropped by mistake does not create a thousand jobs. */
const maxFilesPerBatch = 50;

interface UploadList {
  readonly all: readonly Upload[];
  /** Number of files in the last batch that exceeded `maxFilesPerBatch` and were skipped. */
  readonly refused: number;
}

let uploads: UploadList = { all: [], refused: 0 };
let nextKey = 0;
let current: { readonly key: number; readonly stop: () => void } | undefined;
const listeners = new Set<() => void>();

function setUploads(all: readonly Upload[], refused = uploads.refused): void {
  uploads = { all, refused };
  for (const listener of listeners) listener();
}

const setUploadState = (key: number, state: Upload["state"]): void =>
  setUploads(uploads.all.map((upload) => (upload.key === key ? { ...upload, state } : upload)));

/** Returns the current uploads, and re-renders the component when they change. */
export const useUploads = (): UploadList =>
  useSyncExternalStore(
    (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    () => uploads,
  );

/** Queues files for upload, once the box's size limit for a document is known. */
export async function queueUploads(files: readonly File[], client: QueryClient): Promise<void> {
  // If the limit cannot be fetched, the file is sent all the same, and the box judges its size.
  const maxBytes = await client.ensureQueryData(meQuery).then(
    (me) => me.documentBytes,
    () => undefined,
  );
  const batch = files.slice(0, maxFilesPerBatch);
  const newUploads = batch.map((file) => ({
    key: nextKey++,
    file,
    name: sanitizeName(file.name),
    state: initialStateOf(file, maxBytes),
  }));
  setUploads([...uploads.all, ...newUploads], files.length - batch.length);
  void uploadNext(client);
}

function initialStateOf(file: File, maxBytes: number | undefined): Upload["state"] {
  if (file.size === 0) return { is: "empty" };
  if (maxBytes !== undefined && file.size > maxBytes) return { is: "too-large", most: maxBytes };
  const isDuplicate = uploads.all.some(
    ({ file: other, state }) =>
      isSameFile(file, other) && (state.is === "done" || state.is === "sends" || state.is === "waits"),
  );
  return { is: isDuplicate ? "again" : "waits" };
}

const isSameFile = (a: File, b: File): boolean => a.name === b.name && a.size === b.size;

/** Queues an upload again, to retry it or to confirm sending a duplicate. */
export function retryUpload(key: number, client: QueryClient): void {
  setUploadState(key, { is: "waits" });
  void uploadNext(client);
}

/** Cancels an upload, aborting its request if it is running. */
export function cancelUpload(key: number): void {
  if (current?.key === key) current.stop();
  setUploadState(key, { is: "canceled" });
}

/** Removes an upload from the displayed list of uploads. */
export const dismissUpload = (key: number): void =>
  setUploads(uploads.all.filter((upload) => upload.key !== key));

addEventListener("beforeunload", (event) => {
  // Make the browser ask for confirmation before leaving during an upload.
  if (current) event.preventDefault();
});

async function uploadNext(client: QueryClient): Promise<void> {
  const first = uploads.all.find(({ state }) => state.is === "waits");
  if (current || !first) return;
  const { key, file, name } = first;
  const request = new XMLHttpRequest();
  current = { key, stop: () => request.abort() };
  setUploadState(key, { is: "sends", percent: 0 });
  const url = apiUrl(
    "POST /api/v1/me/documents",
    {},
    { title: truncateText(name, maxTitleLength) || "document" },
  );
  const finalState = await sendFile(request, url, await toUploadable(file), (percent) =>
    setUploadState(key, { is: "sends", percent }),
  ).then(
    (): Upload["state"] => ({ is: "done" }),
    (error: unknown): Upload["state"] =>
      error instanceof Problem ? { is: "refused", error } : { is: "cut" },
  );
  current = undefined;
  if (uploads.all.some((upload) => upload.key === key && upload.state.is === "sends"))
    setUploadState(key, finalState);
  void refetchAfterChange(client, "me");
  void uploadNext(client);
}
