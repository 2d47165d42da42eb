/**
 * 准许带出内网的内容，全部在此。 The complete list of fields that may leave the intranet, by stream (`a.b` for a nested field). Anything
 * else is rejected on sending, on packing, on writing the file, and on arrival in the extranet.
 * The only other data that leaves is each item's UUID key, and each package's receipt: which packages have arrived, and how many items were
 * rejected.
 */
export const exportAllowlist: Readonly<Record<string, readonly string[]>> = {
  /** Public notice (公示): its organisation, title and text, and its first and last day. */
  notice: ['organisationId', 'title', 'text', 'fromOn', 'untilOn'],
  /** Talent review result (人才评审结果): the case number and whether the applicant was selected. No reviewers or opinions. */
  'talent-result': ['number', 'chosen'],
}
