// Settings for the devices attached to a box, and for the box's terminals.
import { z } from "zod";
import { nameSetting } from "./entries.ts";

/**
 * A USB id as `lsusb` prints it: four hexadecimal digits. It must be quoted, or YAML reads 0420 as a number.
 */
const usbId = (description: string, example: string) =>
  z
    .string()
    .regex(/^[0-9a-fA-F]{4}$/)
    .transform((digits) => Number.parseInt(digits, 16))
    .optional()
    .meta({
      what: description,
      mustBe: 'four hexadecimal digits in quotes, like "09d8"',
      example: `"${example}"`,
    });

const device = z.strictObject({
  driver: nameSetting("The driver. `quoin doctor` lists those this box has.", "serial-line"),
  port: z.string().min(1).max(4096).optional().meta({
    what: "The serial or hidraw port, by its lasting name, or the socket of a PC/SC reader as `quoin reader plugged-in` shows it; not needed where the driver finds its device by USB ids.",
    mustBe: "the path of a device",
    example: "/dev/serial/by-id/usb-reader",
  }),
  vendorId: usbId("USB vendor, where several devices could be meant.", "09d8"),
  productId: usbId("USB product, where several devices could be meant.", "0420"),
  serialNumber: z.string().min(1).max(126).optional().meta({
    what: "USB serial number, where several devices of one kind are plugged in; cheap readers all have the same.",
    mustBe: "the device's serial number, in quotes",
    example: '"08FF20140315"',
  }),
  address: z
    .string()
    .regex(/^(\[[0-9A-Fa-f:.]+\]|[A-Za-z0-9.-]{1,253}):\d{1,5}$/)
    .refine((address) => URL.canParse(`tcp://${address}`))
    .optional()
    .meta({
      what: "Where a reader on the network answers, in place of a port.",
      mustBe: "a name or an IP address, a colon and a port",
      example: "10.0.0.9:4001",
    }),
  profile: nameSetting(
    "How the reader writes cards: a profile that was learnt in the console.",
    "office",
  ).optional(),
  options: z.record(z.string(), z.unknown()).default({}).meta({
    what: "Options of that driver; it checks them itself.",
    mustBe: "settings by name",
    example: "{ baudRate: 9600 }",
  }),
});

/** So many, each with a reader and a keypad, fit into the limits of a settings file (`limited-yaml.ts`). */
export const maxTerminalsOfBox = 500;

export const terminal = z.strictObject({
  name: nameSetting("The place where people stand.", "hall"),
  printers: z.array(nameSetting("A printer.", "hall")).max(50).default([]).meta({
    what: "Names of the printers that stand beside it.",
    mustBe: "a list of printer names",
    example: "[hall]",
  }),
  devices: z.array(device).max(20).default([]).meta({
    what: "The reader, keypad and other devices of this place.",
    mustBe: "a list of devices",
    example: "[{ driver: serial-line }]",
  }),
});
