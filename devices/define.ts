// Turns a driver's declaration into a Driver, which validates its options once and passes them, typed, to
// `open`.
import type { z } from "zod";
import type { DeviceKind, Driver, DriverDeclaration, Transport } from "./driver-interface.ts";

export function defineDriver<K extends DeviceKind, T extends Transport, O extends z.ZodType>(
  declaration: DriverDeclaration<K, T, O>,
): Driver {
  const { name, kind, over, fits, openMs } = declaration;
  return {
    name,
    kind,
    over,
    fits,
    openMs,
    prepare: (input) => {
      const checked = declaration.options.safeParse(input);
      if (!checked.success) return { problems: checked.error.issues.map(formatIssue) };
      const options = checked.data;
      return {
        open: async (locate, reports, timers) =>
          declaration.open({ port: await locate[over](), options, report: reports[kind], timers }),
      };
    },
  };
}

/** Formats an issue, such as "number.keepBits: Too big: expected number to be <=128". */
function formatIssue(issue: z.core.$ZodIssue): string {
  const path = issue.path.join(".");
  return path === "" ? issue.message : `${path}: ${issue.message}`;
}
