// Builds mail settings that point to a test mail server on this machine.
import { type Config, defaultConfig } from "../../config/index.ts";

export const mailSettings = (port: number, overrides: Partial<Config["mail"]> = {}): Config["mail"] => ({
  ...defaultConfig.mail,
  server: "127.0.0.1",
  port,
  encryption: "none",
  anomalies: [],
  sender: "print@school.example",
  ...overrides,
});
