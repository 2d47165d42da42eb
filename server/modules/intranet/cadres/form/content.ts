/** What a 干部任免审批表 says. Months are `YYYY-MM`; what is not known is empty. Excel, PDF and `.lrmx` are all written from this. */
export interface ApprovalForm {
  name: string
  sex: string
  bornIn: string
  ethnicity: string
  nativePlace: string
  birthplace: string
  /** A month, or words such as 民盟. */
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
  /** 审批机关意见; `.lrmx` has no place for it, nor for the next. */
  approval: string
  /** 行政机关任免意见. */
  administration: string
  filledBy: string
  /** The day on which ages are counted. */
  filledOn: string
  /** A JPEG. */
  photo?: Buffer
}

/** 学历 and 学位, each with the school, department and subject that gave it. */
export interface Schooling {
  education: string
  school: string
  degree: string
  degreeSchool: string
}

/** A line of the 简历. Without `until` it still lasts; without `from` it is a remark on the line above, such as （其间：……）. */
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

export const isMonth = (text: string): boolean => /^(19|20)\d\d-(0[1-9]|1[0-2])$/.test(text)

/** 1975.03, as offices write a month; other words stay as they are. */
export const dotted = (month: string): string => (isMonth(month) ? month.replace('-', '.') : month)

/** 1998.07--2003.05, and 2021.06-- for what still lasts. */
export const periodOf = ({ from, until }: CareerLine): string => (from === '' ? '' : `${dotted(from)}--${dotted(until)}`)
