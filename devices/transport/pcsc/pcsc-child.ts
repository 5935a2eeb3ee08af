// The helper process that makes the daemon's libpcsclite calls, one at a time. A crash or hang here only
// interrupts one reader briefly. It exits when its channel to the daemon closes.
import { PcscError, PcscLibrary } from "./library.ts";
import type { CallRequest, CallResponse } from "./messages.ts";

async function load(): Promise<PcscLibrary | "koffi" | "libpcsclite"> {
  const koffi = await import("koffi").catch(() => undefined);
  if (!koffi) return "koffi";
  try {
    return new PcscLibrary(koffi.default);
  } catch {
    return "libpcsclite";
  }
}

const loading = load();

async function respond({ call, args }: CallRequest): Promise<CallResponse> {
  const library = await loading;
  if (typeof library === "string") return { missing: library };
  try {
    return { value: Reflect.apply(library[call], library, args) };
  } catch (error) {
    if (error instanceof PcscError) return { code: error.code };
    throw error;
  }
}

process.on(
  "message",
  (request: CallRequest) => void respond(request).then((response) => process.send?.(response)),
);
