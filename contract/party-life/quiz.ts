/** Questions and their grading. The same functions grade exams on the server, and quizzes on a phone without a network. */
import { z } from 'zod'
import { Id, line, text } from '../schemas.ts'
import { vocabulary, type Words } from '../vocabulary.ts'

export const questionTypes = vocabulary({
  SINGLE: { zh: '单选题', en: 'Single choice' },
  MULTIPLE: { zh: '多选题', en: 'Multiple choice' },
  TRUE_FALSE: { zh: '判断题', en: 'True or false' },
  FILL_IN: { zh: '填空题', en: 'Fill in the blank' },
  ESSAY: { zh: '简答题', en: 'Essay' },
})
export type QuestionType = (typeof questionTypes)[number]

export const optionLetters = 'ABCDEFGHIJ'
/** A course's quiz is passed with this share of right answers. */
export const quizPassPercent = 60

export const QuestionContent = z.object({
  type: z.enum(questionTypes),
  stem: line(2000),
  /** Only choice questions have options. */
  options: z.array(line(500)).max(optionLetters.length),
  /**
   * Choice: the letters of the right options. True or false: `A` for true, `B` for false. Fill-in: one element per blank, with `|` between
   * accepted answers. Essay: a model answer, if there is one.
   */
  key: z.array(line(2000)).max(10),
  explanation: text(2000),
})
export type QuestionContent = z.output<typeof QuestionContent>

/** A practice question, with its key. */
export const QuizQuestion = QuestionContent.extend({ id: Id })
export type QuizQuestion = z.output<typeof QuizQuestion>

/** A learner's answer, in the form of `key`: letters, one text per blank, or the essay. */
export const QuestionResponse = z.array(text(5000)).max(10)

export const isChoice = (type: QuestionType): boolean => type === 'SINGLE' || type === 'MULTIPLE'

/**
 * Ignores case, spaces, full-width forms, quotes, title marks and closing punctuation. Signs that change a number stay, so 1.5 and 15
 * differ, as do 10² and 102. An answer that is only punctuation is compared as it is.
 */
function normalize(answer: string): string {
  const plain = answer
    .replace(/(\d)([²³¹⁰⁴-⁹⁻])/g, '$1^$2')
    .normalize('NFKC')
    .toLowerCase()
    .replace(/\s/g, '')
  const words = plain
    .replace(/[、;]/g, ',')
    .replace(/[—–−]/g, '-')
    .replace(/[•・]/g, '·')
    .replace(/^<+([^<>]+)>+$|^\(([^(),]+)\)$/, '$1$2')
    .replace(/[《》〈〉「」『』【】“”‘’"']/g, '')
    .replace(/[。.,:?]{1,6}$|([\u4E00-\u9FFF]|[a-z]{2})!{1,3}$/, '$1')
  return words || plain
}

/**
 * Returns the share of the question's marks that a response earns, from 0 to 1. A choice must be entirely right; each blank earns its own
 * part. Returns null for an answered essay, which a person marks.
 */
export function gradeResponse({ type, key }: Pick<QuestionContent, 'type' | 'key'>, response: readonly string[] = []): number | null {
  if (type === 'ESSAY') return response.join('').trim() === '' ? 0 : null
  if (type !== 'FILL_IN') return [...new Set(response)].sort().join() === [...key].sort().join() ? 1 : 0
  const isRight = (accepted: string, blank: number) => {
    const answer = normalize(response[blank] ?? '')
    return answer !== '' && accepted.split('|').map(normalize).includes(answer)
  }
  return key.filter(isRight).length / key.length
}

/** Checks a quiz against `quizPassPercent`. @param responses by question id */
export const passesQuiz = (questions: readonly QuizQuestion[], responses: Readonly<Record<string, readonly string[]>>): boolean =>
  questions.reduce((sum, question) => sum + (gradeResponse(question, responses[question.id]) ?? 0), 0) * 100 >=
  questions.length * quizPassPercent

/** Finds what keeps a question from being graded, with the remedy. */
export function findQuestionProblem({ type, options, key }: QuestionContent): (Words & { field: 'options' | 'key' }) | undefined {
  if (isChoice(type) && options.length < 2) return { field: 'options', zh: '请至少填写两个选项。', en: 'Enter at least two options.' }
  if (!isChoice(type) && options.length > 0)
    return {
      field: 'options',
      zh: '该题型没有选项，请删除选项或更改题型。',
      en: 'This type has no options. Remove them or change the type.',
    }
  if (type === 'ESSAY') return undefined
  if (key.length === 0) return { field: 'key', zh: '请填写答案。', en: 'Enter the answer.' }
  if (type === 'FILL_IN') return undefined
  const letters = optionLetters.slice(0, options.length || 2).split('')
  const unknown = key.find((letter) => !letters.includes(letter))
  if (unknown !== undefined)
    return {
      field: 'key',
      zh: `答案“${unknown}”没有对应的选项，请在 A 至 ${letters.at(-1)} 中选择。`,
      en: `The answer “${unknown}” names no option. Choose from A to ${letters.at(-1)}.`,
    }
  if (new Set(key).size < key.length) return { field: 'key', zh: '答案中有重复的选项，请删除。', en: 'The answer names an option twice.' }
  if (type !== 'MULTIPLE' && key.length > 1)
    return {
      field: 'key',
      zh: '该题型只能有一个答案，请核对答案或改为多选题。',
      en: 'Give one answer, or make it a multiple-choice question.',
    }
  return undefined
}
