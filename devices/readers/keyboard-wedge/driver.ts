// The driver for USB card readers that act as a keyboard and type the card's number. They are read through
// hidraw, and a udev rule hides their input from other programs. A number ends with Enter, Tab or a pause. An
// rf IDEAS reader can be set to "SDK mode", in which it still appears as a keyboard but types nothing. Such a
// reader is polled for cards instead.
import { z } from "zod";
import { readerOptions } from "#devices/card-options.ts";
import { closeOnFailure } from "#devices/card-polling.ts";
import { defineDriver } from "#devices/define.ts";
import { applyKeyReport, endTextOnSilence, isTyping, nothingTyped, type TypedTexts } from "./codec.ts";
import { detectPcProxMode, pollPcProx, watchForSdkMode } from "./pcprox.ts";

/**
 * If the process has stalled, expired timers fire before the HID reports that arrived during the stall are
 * read. This extra delay lets those reports be handled first.
 */
const lastChanceMs = 1;

const rfIdeasVendorId = 0x0c27;

export const keyboardWedge = defineDriver({
  name: "keyboard-wedge",
  kind: "reader",
  over: "hid",
  // Each of these USB devices has a rule in image/udev/70-quoin-devices.rules.
  fits: [
    { vendorId: 0x09d8, productId: 0x0410 }, // ELATEC TWN4 as a keyboard
    { vendorId: rfIdeasVendorId, productId: 0x3bfa }, // rf IDEAS pcProx and WAVE ID
    // "SYC ID&IC USB Reader"; every one has the serial number 08FF20140315
    { vendorId: 0xffff, productId: 0x0035 },
    { vendorId: 0x08ff, productId: 0x0009 }, // "Sycreader USB Reader", which uses AuthenTec's USB vendor id
  ],
  options: readerOptions({
    /**
     * `auto` asks an rf IDEAS reader whether it must be polled (SDK mode) or types card numbers as a
     * keyboard; `keys` assumes that it types.
     */
    protocol: z.enum(["auto", "keys"]).default("auto"),
    layout: z.enum(["us", "fr"]).default("us"),
    /** The pause that ends a number. Readers type a key every 4 to 16 ms; a person is slower. */
    silenceMs: z.int().min(50).max(1000).default(100),
  }),
  open: async ({ port, options, report, timers }) => {
    const { protocol, layout, silenceMs, ...rules } = options;
    let typing = nothingTyped;
    let isPolled = false;
    let cancel = (): void => undefined;
    const handleTyped = (typed: TypedTexts): void => {
      typing = typed.typing;
      for (const text of typed.texts) void report.read(text, rules);
    };
    const device = await port.open((bytes) => {
      if (isPolled) return;
      cancel();
      handleTyped(applyKeyReport(typing, bytes, layout));
      if (!isTyping(typing)) return;
      cancel = timers.after(silenceMs, () => {
        cancel = timers.after(lastChanceMs, () => handleTyped(endTextOnSilence(typing)));
      });
    });
    const keyboard = {
      close: () => {
        cancel();
        return device.close();
      },
    };
    if (protocol === "keys" || port.found.vendorId !== rfIdeasVendorId) return keyboard;
    return closeOnFailure(keyboard, async () => {
      const mode = await detectPcProxMode(device, timers, port.found.path);
      isPolled = mode === "sdk";
      if (isPolled) return pollPcProx(device, { rules, report, timers });
      return mode === "keys" ? keyboard : watchForSdkMode(keyboard, device, { report, timers });
    });
  },
});
