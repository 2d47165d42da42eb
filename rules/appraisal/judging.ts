/** Blind review of an application: details hidden from reviewers, and conflicts of interest. */
import type { LocalizedText } from '../rule.ts'

/** What is on record of an applicant. */
export interface Applicant {
  name: string
  /** Who recommends them: their unit, or the department in charge of it. */
  unit: string
  /** Name, unit and office, as they wrote it. */
  line: string
  /** Whoever has signed for them. */
  signers: string
}

/** What a reviewer has declared. */
export interface Reviewer {
  name: string
  unit: string
  /** People and units, one after the other. */
  ties: string
}

const plain = (text: string) =>
  text
    .normalize('NFKC')
    .replaceAll(/[\s\p{Cf}·•.]/gu, '')
    .toLowerCase()

const namesIn = (text: string) => text.split(/[,，、;；。:：()（）\n]+/).filter((name) => plain(name).length > 1)

/** The names on record, the longest first. Of the line its unit counts by itself too: 县人民医院 of 县人民医院儿科主任. */
function namesOf({ name, unit, line, signers }: Applicant): string[] {
  const pieces = namesIn(line)
  const units = pieces.flatMap((piece) => /^.{2,}?(?:大学|学院|医院|研究院|研究所|中学|小学|学校|公司|集团|中心)/.exec(piece)?.[0] ?? [])
  return [name, unit, ...pieces, ...units, ...namesIn(signers)]
    .map((each) => each.trim())
    .filter((each) => plain(each).length > 1)
    .toSorted((a, b) => b.length - a.length)
}

const titles = ['医生', '医师', '大夫', '老师', '教授', '博士', '主任', '院长', '校长', '师傅']

/**
 * What else the applicant is called: 小明 and 王医生 for 王小明, and each part of a name in several. One character, or three letters, would be found in any
 * text. A given name that is a word too (建设) goes all the same, and the office finds another word.
 */
function shortNamesOf({ name }: Applicant): string[] {
  const whole = plain(name)
  const parts = name.split(/[\s·•.]+/).filter((part) => part.length > (/\p{Script=Han}/u.test(part) ? 1 : 3))
  if (!/^\p{Script=Han}{2,4}$/u.test(whole)) return parts
  const surname = whole.slice(0, whole.length === 4 ? 2 : 1)
  return [...parts, whole.slice(-2), ...titles.map((title) => surname + title)]
}

const allNamesOf = (applicant: Applicant) => [...namesOf(applicant), ...shortNamesOf(applicant)]

/** A telephone number, an identity number or an address for e-mail. */
const contacts = /(?<![\d.])(?:\d{17}[\dX]|1[3-9]\d[ -]?\d{4}[ -]?\d{4}|0\d{2,3}-\d{7,8})(?!\d)|[\w.+-]{1,64}@[\w-]+(?:\.[\w-]+)+/gi

/** The text without the names on record and without contacts. What else gives somebody away, a person takes out. */
export const blinded = (text: string, applicant: Applicant): string =>
  allNamesOf(applicant).reduce((rest, name) => rest.replaceAll(name, '某某'), text.replaceAll(contacts, '某某'))

/** A name on record that still stands in a text, however it is spaced, or a contact. */
export const nameLeftIn = (text: string, applicant: Applicant): string | undefined =>
  allNamesOf(applicant).find((name) => plain(text).includes(plain(name))) ?? text.normalize('NFKC').match(contacts)?.[0]

/** Why they must not review this application, if anything on record says so. */
export function conflictOf(reviewer: Reviewer, applicant: Applicant): LocalizedText | undefined {
  const isMeant = (said: string) =>
    plain(`${applicant.name}|${applicant.unit}|${applicant.line}`).includes(plain(said)) ||
    namesOf({ ...applicant, signers: '' }).some((name) => plain(said).includes(plain(name)))
  if (plain(reviewer.name) === plain(applicant.name)) return { zh: '与申报人同名', en: 'has the name of the applicant' }
  if (isMeant(reviewer.unit)) return { zh: '与申报人同一单位', en: 'is of the applicant’s institute' }
  if (plain(applicant.signers).includes(plain(reviewer.name))) return { zh: '是署名推荐人', en: 'has signed for the applicant' }
  if (namesIn(reviewer.ties).some(isMeant)) return { zh: '本人申明过要回避', en: 'has declared a tie' }
  return undefined
}
