// When a queue prints its jobs.
export const queueModes = ["pull", "direct", "tracked"] as const;
