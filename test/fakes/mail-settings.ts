// Settings of mail for a mail server of tests on this machine.
import { type Config, defaults } from "../../config/index.ts";

export const mailSettings = (port: number, others: Partial<Config["mail"]> = {}): Config["mail"] => ({
  ...defaults.mail,
  server: "127.0.0.1",
  port,
  encryption: "none",
  anomalies: [],
  sender: "print@school.example",
  ...others,
});
