// Lists where eSCL scanners depart from the specification, by model. The models are those that sane-airscan
// names (airscan-escl.c).

export interface ScannerQuirks {
  /** The scanner accepts scan jobs only with the HTTP header `Host: localhost`. */
  readonly needsLocalhost: boolean;
  /** Needs the port in the Host header, even the default port. */
  readonly needsPortInHost: boolean;
  /** The feeder wrongly reports the end if the next page is requested immediately. */
  readonly needsPause: boolean;
  /** The scanner answers HTTP 404 or 410 for a page that is not ready yet, whatever its status says. */
  readonly hidesLatePages: boolean;
  /** The box must not send this scanner a DELETE request for a scan job that has ended. */
  readonly keepsEndedJobs: boolean;
}

/** Looks up a scanner's quirks by its MakeAndModel and the Server header of its capabilities response. */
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
