/**
 * 准许带出内网的内容，全部在此。 Everything that may leave the intranet: by stream, every field (`a.b` for one inside another).
 * Whatever is not named here is refused when it is sent, when it is packed, when its file is written, and when it arrives outside.
 * Besides, each item has a UUID as its key, and each package says which packages have come in and how many items were refused.
 */
export const released: Readonly<Record<string, readonly string[]>> = {
  /** 公示: a text for everybody to read, whose it is, and its first and last day. */
  notice: ['organisationId', 'title', 'text', 'fromOn', 'untilOn'],
  /** 人才评审结果: the number of the case, and whether it was chosen. No reviewer and no opinion. */
  'talent-result': ['number', 'chosen'],
}
