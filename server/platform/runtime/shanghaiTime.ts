const offsetMilliseconds = 8 * 3_600_000

/** RFC 3339 in Asia/Shanghai, to the second: `2027-03-01T08:00:00+08:00`. */
export const toShanghaiTime = (moment: Date): string =>
  `${new Date(moment.getTime() + offsetMilliseconds).toISOString().slice(0, 19)}+08:00`
