// Words that are no names of types: pronouns, participles, adverbs and metaphors that say nothing of printing, accounting or networks.

const words = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/));

const noNouns = words(`
  Aborted Accepted Acting Added Adding Addressed Admitted Advertised Alone Along AlreadyOver Announced Announcing Answered
  Answering Anyone Applied Around Arriving Asked Asking Away Before Begin Behind Believed Believing Belonging Bent Beside Beyond
  Booked Brought Came Checked Chosen Clustered Coming Committed Committing Compacted Compared Copied Counted Counting Crowd
  Damaged Dated Decided Deciding Declared Declined Decoded Deed Denied Described Desk Doing Done Door Down Drafted Drained Drawn
  Dropped Elsewhere Ended Errand Errands Everybody Expected Explained Explored Face Failed Feeding Filling Filtering Followed
  Following Forgetful Forgotten Found Generated Given Gone Half Happening Happenings Hear Heard Hearing Held Here House Imported
  Incoming Inherited Instead Invited Journaled Keeping Kept Keyed Known Lacking Laid Lane Lanes Lasting Lasts Late Laying Least
  LeftOut Lies Lifted Listed Listening Living Loaded Located Loose Made Making May Measured Misfit More Moved Moving Named Naming
  Narrowed Near Nearest Next Nobody Nonsense Offered Opened Ordered Ordering Other Own Paid Parsed Pending Pinned Place Placed
  Places Placing Planned Planted Played Plugged PluggedIn Prepared Present Pressed Priced Printed Projected Purse Purses Ran Read
  Ready Received Recognized Recorded Recovered Refused Repeated Replaced Reserved Restored Reviewed Rolled Room Running Said Saved
  Scheduled Scribe Searching Seen Sent Served Settled Settling Showing Shown Signed SignedIn SigningIn Simulated Small Soaked
  Somebody Someone Spoiled Standing Stopped Stored Strangers Struck Supervised Suspended Taken Telling Those Together Told Traced
  Translated Tried Trimmed Turn Turned Typed Undecided Undoing Unnamed Unopened Unsound Unused Upgrading Used Using Verifiable
  Verified Versioned Visiting Waited Waiting Wanted Watched Watching What Where Which Who Whoever Whose Why Wish Written Wrong
`);

/** Tells whether a name is on the list, or ends in a word that a noun says better: `JobsQuery`, not `JobsAsked`. */
export const isNoNoun = (name: string): boolean => noNouns.has(name) || /(Asked|Told|Wanted|Standing)$/.test(name);
