// The first page of a document as a small sheet of paper: people find theirs by its looks.
import { IconFileText } from "@tabler/icons-react";
import type { MyJobView } from "../../daemon/features/jobs/routes/my-jobs.ts";
import { address } from "../shared/api.ts";
import classes from "./waiting.module.css";

export const FirstPage = ({ job }: { readonly job: MyJobView }) => (
  <span className={classes.paper} data-black={job.color === "monochrome"}>
    {job.picture ? (
      <img src={address("GET /api/v1/me/jobs/{job}/picture", { job: job.id })} alt="" loading="lazy" />
    ) : (
      <IconFileText aria-hidden stroke={1.3} size={32} />
    )}
  </span>
);
