// Settings for reading printers over SNMP, with a community string or as an SNMPv3 user.
import { z } from "zod";
import { isAddressOrNetwork } from "./addresses.ts";
import { choiceSetting, integerSetting, section } from "./entries.ts";

const snmpPassword = (description: string) =>
  z
    .string()
    .regex(/^(.{8,64})?$/)
    .default("")
    .meta({
      what: description,
      mustBe: "8 to 64 characters, or empty",
      example: "correct horse",
      secret: "all-boxes",
    });

export const snmp = section({
  community: z.string().min(1).max(64).default("public").meta({
    what: "The community by which the printers of this box may be read over SNMP, for their toner, troubles and page counters.",
    mustBe: "1 to 64 characters",
    example: "public",
    secret: "all-boxes",
  }),
  port: integerSetting(1, 65_535, 161, "The port on which they answer."),
  networks: z
    .array(
      z.string().trim().refine(isAddressOrNetwork).meta({
        what: "The address of a printer, or a network of printers.",
        mustBe: "an address, or a network such as 192.0.2.0/24",
        example: "192.0.2.0/24",
      }),
    )
    .max(200)
    .default([])
    .meta({
      what: "Where the community and the user below are sent, also in a search; elsewhere the box asks as public. Empty: to every printer, but not to the devices of a search.",
      mustBe: "a list of addresses and networks",
      example: "[192.0.2.0/24]",
      entry: { kind: "list" },
    }),
  user: z.string().max(32).default("").meta({
    what: "The user as whom printers are read that speak SNMP version 3, unless a printer has one of its own; empty: by the community.",
    mustBe: "up to 32 characters",
    example: "quoin",
  }),
  authentication: choiceSetting(
    ["sha256", "sha1", "md5"],
    "sha256",
    "How that user signs, as it is set in the printers.",
  ),
  password: snmpPassword("Its authentication password; empty: it has none."),
  encryption: snmpPassword("Its privacy password, for AES-128; empty: nothing is encrypted."),
});
