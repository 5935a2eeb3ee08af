// Itemises a waiting job's price, so that its owner can check it and see what would lower it.
import { Skeleton } from "@mantine/core";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import { PriceLines } from "#shared/money/price-lines.tsx";
import { useApi } from "#shared/queries.ts";

interface Props {
  readonly job: MyJobView;
  readonly printer: string;
  /** The price shown on the print button. */
  readonly price: number;
}

/**
 * Fetches the price breakdown once per job and price. Otherwise every live event from the box would refetch
 * the breakdown of each listed job.
 */
export function PriceBreakdown({ job: { places: _, ...job }, printer, price }: Props) {
  const { data, isPending } = useApi("GET /api/v1/me/quote", {
    query: { jobs: job.id },
    dependsOn: [job, price],
    staleTime: "static",
  });
  if (isPending) return <Skeleton h={22} />;
  const lines = data?.places.find((place) => place.printer === printer)?.jobs[0]?.lines;
  return lines && lines.length > 0 ? (
    <div>
      <PriceLines lines={lines} refunded={undefined} />
    </div>
  ) : null;
}
