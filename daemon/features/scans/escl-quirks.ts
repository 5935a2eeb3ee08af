// Lists where eSCL scanners depart from the specification, by model. The models are those that sane-airscan names (airscan-escl.c).

export interface ScannerQuirks {
  /** Takes jobs only with `Host: localhost`. */
  readonly needsLocalhost: boolean;
  /** Needs the port in the Host header, also the default one. */
  readonly needsPortInHost: boolean;
  /** Its feeder reports its end when it is asked right after a page. */
  readonly needsPause: boolean;
  /** Answers 404 or 410 for a page that is not ready, whatever its status says. */
  readonly hidesLatePages: boolean;
  /** A job that has ended must not be deleted. */
  readonly keepsEndedJobs: boolean;
}

/** `model`: MakeAndModel of its capabilities; `server`: the Server header that came with them. */
export function findQuirks(model = "", server: string | readonly string[] = ""): ScannerQuirks {
  const isSmallXerox = model === "B205" || model === "B215";
  return {
    needsLocalhost:
      server === "HP_Compact_Server" ||
      model === "HP LaserJet MFP M630" ||
      model === "HP Color LaserJet FlowMFP M578",
    needsPortInHost: /^EPSON /i.test(model),
    needsPause: /^Brother /i.test(model),
    hidesLatePages: isSmallXerox || model === "WorkCentre 3345",
    keepsEndedJobs: isSmallXerox,
  };
}
