// The files of requests that have begun and not ended. They are encrypted, because a reason may mention a person.
import { existsSync, readdirSync } from "node:fs";
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import type { Core } from "#core.ts";
import type { Safeguards } from "#domain/access/safeguards.ts";
import { makeDirectory, replaceFile, syncDirectory } from "#runtime/files.ts";
import type { ActRequest } from "../bulk-actions.ts";
import type { ScopeLimits } from "../operator-scope.ts";

export interface StoredRequest {
  /** The name of its route. */
  readonly name: string;
  readonly call: Omit<ActRequest, "id"> & Partial<ActRequest> & { readonly body: object };
  readonly safeguards?: Safeguards;
  readonly scope?: ScopeLimits;
}

/** What a file's name says. */
export interface RequestFile {
  readonly id: string;
  /** When the request first began. */
  readonly at: number;
  /** An `abandoned` file is empty. It only keeps the task that says so. */
  readonly state: "begun" | "abandoned";
}

type Files = Pick<Core, "data">;

const directoryOf = ({ data }: Files): string => join(data, "unfinished");
const pathOf = (core: Files, { at, id, state }: RequestFile): string =>
  join(directoryOf(core), `${at}.${id}.${state}`);

/** It is synchronous, so that an idle box wakes no other thread for it. */
export function listRequestFiles(core: Files): RequestFile[] {
  const names = existsSync(directoryOf(core)) ? readdirSync(directoryOf(core)) : [];
  return names.sort().flatMap((name) => {
    const [, at, id, state] = /^(\d+)\.(\w+)\.(begun|abandoned)$/.exec(name) ?? [];
    return id ? [{ at: Number(at), id, state: state as RequestFile["state"] }] : [];
  });
}

export async function saveRequest(core: Core, file: RequestFile, request: StoredRequest): Promise<void> {
  await makeDirectory(directoryOf(core));
  await replaceFile(pathOf(core, file), core.secrets.encrypt(JSON.stringify(request)));
}

/** Returns undefined if the file is missing or damaged. */
export async function loadRequest(core: Core, file: RequestFile): Promise<StoredRequest | undefined> {
  const text = core.secrets.decrypt(await readFile(pathOf(core, file), "utf8").catch(() => ""));
  return text === undefined ? undefined : JSON.parse(text);
}

/** The deletion is on disk when this resolves. */
export async function deleteRequest(core: Files, file: RequestFile): Promise<void> {
  await rm(pathOf(core, file), { force: true });
  await syncDirectory(directoryOf(core));
}

export async function abandonRequest(core: Files, file: RequestFile): Promise<void> {
  await replaceFile(pathOf(core, { ...file, state: "abandoned" }), "");
  await deleteRequest(core, file);
}
