// Stores each service's last test result in a file. Each box keeps its own results, because each box reaches
// other servers through its own network.
import { join } from "node:path";
import { z } from "zod";
import { replaceFile } from "#runtime/files.ts";
import { readDispensableFile } from "#runtime/formats/json-file.ts";
import type { Log } from "#runtime/logs/log.ts";
import { languages } from "#words/say.ts";
import type { ServiceName } from "../routes/services.ts";

const testResult = z.object({
  at: z.number(),
  passed: z.boolean(),
  /** A keyed hash of the setup that was tested. */
  setup: z.string(),
  sentences: z.record(z.enum(languages), z.string()),
});
export type TestResult = z.output<typeof testResult>;

export interface TestResults {
  find(name: ServiceName): Promise<TestResult | undefined>;
  /**
   * Runs a test and stores its result. A caller who asks while the same test runs waits for that one. A test that
   * `hasInput` of its own runs after it.
   */
  record(name: ServiceName, test: () => Promise<TestResult>, hasInput?: boolean): Promise<void>;
}

export function openTestResults(data: string, log?: Log): TestResults {
  const fileOf = (name: ServiceName): string => join(data, `test-of-${name}.json`);
  const running = new Map<ServiceName, Promise<void>>();
  return {
    // A missing or damaged file only means that the service shows as not tested.
    find: (name) => readDispensableFile(fileOf(name), testResult, log),
    async record(name, test, hasInput) {
      while (hasInput && running.has(name)) await running.get(name);
      const run =
        running.get(name) ??
        test()
          .then((result) => replaceFile(fileOf(name), JSON.stringify(result)))
          .finally(() => running.delete(name));
      running.set(name, run);
      return run;
    },
  };
}
