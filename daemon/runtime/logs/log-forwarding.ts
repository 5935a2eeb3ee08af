// Forwards the log to the currently configured syslog server. The syslog module is loaded only if one is set.
import type { Config } from "#config/index.ts";
import type { Clock } from "../clock.ts";
import type { LogSink } from "./log.ts";
import type { Syslog } from "./syslog.ts";

/** A log sink that sends lines to the server currently named in the setting `log.syslog`. */
export interface LogForwarding extends LogSink {
  stop(): Promise<void>;
}

/** Creates the forwarder. `config` is the live settings object, which changes in place. */
export function forwardLog(config: Pick<Config, "log" | "box">, clock: Clock): LogForwarding {
  let current: { readonly address: string; readonly sender: Promise<Syslog> } | undefined;
  let isStopped = false;
  const close = async (): Promise<void> => {
    const before = current;
    current = undefined;
    (await before?.sender)?.close();
  };
  return {
    write: (line) => {
      const address = isStopped ? undefined : config.log.syslog;
      if (address !== current?.address) void close();
      if (address === undefined) return;
      current ??= {
        address,
        sender: import("./syslog.ts").then(({ openSyslog }) =>
          openSyslog({ address, boxName: () => config.box.name, clock }),
        ),
      };
      void current.sender.then((sender) => sender.write(line));
    },
    stop: () => {
      isStopped = true;
      return close();
    },
  };
}
