// Child process that waits for a shutdown signal. Usage: node stopping-child.ts [fails]
import { createServer } from "node:net";
import { systemClock } from "#runtime/clock.ts";
import { createLog } from "#runtime/logs/log.ts";
import { createShutdown } from "#runtime/shutdown.ts";

const shutdown = createShutdown({ clock: systemClock, log: createLog({ level: "error" }) });
const server = createServer().listen(0, "127.0.0.1", () => process.stdout.write("ready\n"));
shutdown.add("server", () => void server.close());
shutdown.add("step", () => {
  if (process.argv[2] === "fails") throw new Error("as asked");
});
shutdown.handleSignals();
