// Streams the terminal's screen from the box, one JSON line per change, and reconnects when the connection
// breaks.
import { useEffect, useSyncExternalStore } from "react";
import { apiHeaders, apiUrl } from "#shared/api.ts";
import type { KioskScreen, KioskView } from "./screens.ts";
import { reloadIfOutdated } from "./start/self-reload.ts";

/** Reconnect after this much silence. The box sends at least an empty line every 5 seconds. */
const silenceMs = 12_000;
/** Reconnect delays. They start short because a box restarts within seconds. */
const backoffMs = [250, 500, 1_000, 2_000, 4_000] as const;
/** After this long without a connection, the last screen is dropped, with what was typed on it. */
const forgetMs = 30_000;

export interface LiveScreen {
  readonly screen?: KioskScreen;
  readonly printers?: KioskView["printers"];
  /** Number of card taps that this terminal had seen when the box sent `screen`. */
  readonly cards?: number;
  /** The connection is lost, and `screen` is the last one received. It must not be shown. */
  readonly lost: boolean;
}

type LiveData = Required<Pick<LiveScreen, "screen" | "printers" | "cards">>;

/** The stream is kept outside React, so that it can start before the page is first drawn. */
let stream: AbortController | undefined;
let latest: LiveScreen = { lost: false };
let attempts = 0;
const changes = new EventTarget();

function setLive(live: LiveScreen): void {
  latest = live;
  changes.dispatchEvent(new Event("change"));
}

function startStream(): void {
  if (stream) return;
  stream = new AbortController();
  void followWithReconnect(stream.signal);
}

/** Starts the stream, and resolves when its first screen has arrived or it has failed. */
export function waitForFirstScreen(): Promise<unknown> {
  startStream();
  return new Promise((resolve) => changes.addEventListener("change", resolve, { once: true }));
}

function subscribe(listener: () => void): () => void {
  startStream();
  changes.addEventListener("change", listener);
  return () => {
    changes.removeEventListener("change", listener);
    stream?.abort();
    stream = undefined;
    latest = { lost: false };
  };
}

/** Follows the terminal's screen. One component uses it, and the stream ends with that component. */
export function useLiveScreen(): LiveScreen {
  const live = useSyncExternalStore(subscribe, () => latest);
  const { lost } = live;
  useEffect(() => {
    if (!lost) return;
    const timer = window.setTimeout(() => setLive({ lost: true }), forgetMs);
    return () => window.clearTimeout(timer);
  }, [lost]);
  return live;
}

async function followWithReconnect(signal: AbortSignal): Promise<void> {
  let failures = 0;
  while (!signal.aborted) {
    const onLine = (line: LiveData): void => {
      failures = 0;
      setLive({ ...line, lost: false });
    };
    await followOnce(signal, onLine).catch(() => undefined);
    if (signal.aborted) return;
    setLive({ ...latest, lost: true });
    await pause(backoffMs[Math.min(failures, backoffMs.length - 1)] as number);
    failures += 1;
  }
}

/** Reads one connection's stream. Returns or throws when the connection ends. */
async function followOnce(unmountSignal: AbortSignal, onLine: (line: LiveData) => void): Promise<void> {
  const connection = new AbortController();
  const { signal } = connection;
  const abort = (): void => connection.abort();
  unmountSignal.addEventListener("abort", abort);
  const silence = { timer: 0 };
  const resetSilenceTimer = (): void => {
    window.clearTimeout(silence.timer);
    silence.timer = window.setTimeout(abort, silenceMs);
  };
  try {
    resetSilenceTimer();
    // An update always breaks the connection.
    if (attempts++ > 0) await reloadIfOutdated(signal);
    const response = await fetch(apiUrl("GET /api/v1/kiosk/live"), {
      headers: apiHeaders(),
      credentials: "same-origin",
      signal,
    });
    if (!response.ok || !response.body) return;
    let rest = "";
    const decoder = new TextDecoder();
    const reader = response.body.getReader();
    for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
      resetSilenceTimer();
      const lines = (rest + decoder.decode(piece.value, { stream: true })).split("\n");
      rest = lines.pop() ?? "";
      // Each line is a complete screen, so only the newest is needed.
      const newest = lines.findLast((line) => line !== "");
      if (newest !== undefined) onLine(JSON.parse(newest) as LiveData);
    }
  } finally {
    unmountSignal.removeEventListener("abort", abort);
    window.clearTimeout(silence.timer);
  }
}

const pause = (ms: number): Promise<void> => new Promise((resolve) => window.setTimeout(resolve, ms));
