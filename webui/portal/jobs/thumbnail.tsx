// Thumbnail of a document's first page, which helps users recognise their jobs.
import { IconFileText } from "@tabler/icons-react";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import { apiUrl } from "#shared/api.ts";
import classes from "./waiting.module.css";

export const JobThumbnail = ({ job }: { readonly job: MyJobView }) => (
  <span className={classes.paper} data-black={job.color === "monochrome"}>
    {job.picture ? (
      <img src={apiUrl("GET /api/v1/me/jobs/{job}/picture", { job: job.id })} alt="" loading="lazy" />
    ) : (
      <IconFileText aria-hidden stroke={1.3} size={32} />
    )}
  </span>
);
