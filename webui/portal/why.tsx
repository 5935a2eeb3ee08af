// Explains the price of a waiting document, so that its owner can add it up, and sees what would make it less.
import { Skeleton } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { MyJobView } from "../../daemon/features/jobs/routes/my-jobs.ts";
import { ask } from "../shared/api.ts";
import { Lines } from "../shared/lines.tsx";

interface Props {
  readonly job: MyJobView;
  readonly printer: string;
  /** Price on the button. */
  readonly price: number;
}

/** Explains a job's price, once for the same job and price: else each change on the box would ask about forty documents one by one. */
export function Why({ job: { places: _, ...job }, printer, price }: Props) {
  const { data, isPending } = useQuery({
    queryKey: ["why", job, price],
    queryFn: () => ask("GET /api/v1/me/quote", { query: { jobs: job.id } }),
    staleTime: "static",
  });
  if (isPending) return <Skeleton h={22} />;
  const lines = data?.places.find((place) => place.printer === printer)?.jobs[0]?.lines;
  return lines && lines.length > 0 ? (
    <div>
      <Lines lines={lines} refunded={undefined} />
    </div>
  ) : null;
}
