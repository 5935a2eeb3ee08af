// Reads and replaces a JSON file of several megabytes without holding up the main thread.
import { readFile } from "node:fs/promises";
import { finishInTurns } from "../event-loop.ts";
import { replaceFile } from "../files.ts";
import { encodeInSteps, parseLongJson, writeLongJson } from "./long-json.ts";

export const readLongJsonFile = async (path: string): Promise<Record<string, unknown>> =>
  finishInTurns(parseLongJson(await readFile(path)));

export const replaceLongJsonFile = async (path: string, record: object): Promise<void> =>
  replaceFile(path, Buffer.concat(await finishInTurns(encodeInSteps(writeLongJson(record)))));
