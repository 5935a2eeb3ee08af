// The tasks on the console's home page.
import { RecentResults } from "../../runtime/recent-results.ts";
import type { DiagnosisService } from "../diagnosis/index.ts";
import type { HomeService } from "./service.ts";

export { handlers } from "./handlers.ts";
export type { HomeService } from "./service.ts";

export function start(diagnosis: DiagnosisService): HomeService {
  return { ...diagnosis, slowTasks: new RecentResults() };
}
