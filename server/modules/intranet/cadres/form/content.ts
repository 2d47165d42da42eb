/**
 * The content of an approval form (干部任免审批表), shared by the Word, Excel, PDF and `.lrmx` outputs. Months are `YYYY-MM`. Unknown values are
 * empty.
 */
export interface ApprovalForm {
  name: string
  sex: string
  bornIn: string
  ethnicity: string
  nativePlace: string
  birthplace: string
  /** A month, or free text such as 民盟. */
  joinedPartyIn: string
  beganWorkIn: string
  health: string
  professionalTitle: string
  speciality: string
  fullTime: Schooling
  inService: Schooling
  holds: string
  toHold: string
  toLeave: string
  career: CareerLine[]
  rewards: string
  assessments: string
  reason: string
  kin: Relative[]
  submittedBy: string
  /** The approving organ's opinion (审批机关意见). `.lrmx` has no element for this field or the next. */
  approval: string
  /** The administrative organ's opinion (行政机关任免意见). */
  administration: string
  filledBy: string
  /** The date as of which ages are calculated. */
  filledOn: string
  /** Only `.lrmx` has this field. */
  identityNumber?: string
  /** A JPEG. */
  photo?: Buffer
}

/** Education level (学历) and degree (学位), each with its school, department and subject. */
export interface Schooling {
  education: string
  school: string
  degree: string
  degreeSchool: string
}

/**
 * A line of the career history (简历). An empty `until` means ongoing. An empty `from` marks a note on the previous line, such as
 * （其间：……）.
 */
export interface CareerLine {
  from: string
  until: string
  text: string
}

export interface Relative {
  relation: string
  name: string
  bornIn: string
  politics: string
  work: string
}

/** Stands for a required answer that an imported form leaves empty. Exports leave it empty again. */
export const unknownText = '不详'

/** A source's statement that there is nothing to report. */
export const noneText = '无'

export const isMonth = (text: string): boolean => /^(19|20)\d\d-(0[1-9]|1[0-2])$/.test(text)

/** Formats a month in the official style, 1975.03. Returns other text unchanged. */
export const formatDottedMonth = (month: string): string => (isMonth(month) ? month.replace('-', '.') : month)

/** Formats a period as 1998.07--2003.05, or as 2021.06-- if it is ongoing. */
export const formatCareerPeriod = ({ from, until }: CareerLine): string =>
  from === '' ? '' : `${formatDottedMonth(from)}--${formatDottedMonth(until)}`
