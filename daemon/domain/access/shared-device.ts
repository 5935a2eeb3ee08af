// What the box and its pages agree on about a device that other people may use.
import { minuteMs } from "../time-units.ts";

/** A session ends after this long without use, unless the device is the person's own. */
export const sharedIdleTimeoutMs = 15 * minuteMs;

/** A page sets this header on its next request after a person has opened, touched or typed in it. */
export const usageHeader = "quoin-used";

/** A phone is presumed to be one person's. A tablet is not, and some iPads call themselves "Mobile" too. */
export const isPhoneAgent = (agent: string): boolean => agent.includes("Mobi") && !agent.includes("iPad");
