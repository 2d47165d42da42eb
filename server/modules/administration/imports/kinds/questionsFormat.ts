/** The columns of a question sheet, and how its keys are read. */
import type { RowProblem } from '#contract/administration/imports'
import { questionUsages } from '#contract/party-life/questionbank'
import { findQuestionProblem, isChoice, optionLetters, QuestionContent, type QuestionType, questionTypes } from '#contract/party-life/quiz'
import { fingerprintOf, type NewQuestion } from '#modules/party-life/questionbank'
import type { ImportField, ImportFormat, ParsedRow, SourceRow } from '../definition.ts'
import { compact, rowError } from '../spreadsheet/cells.ts'

const letters = optionLetters.split('')
const typeNames = questionTypes.map((type) => questionTypes.words[type].zh)

const fields: readonly ImportField[] = [
  {
    key: 'type',
    heading: { zh: '题型', en: 'Type' },
    synonyms: ['题目类型', '试题类型', '类型'],
    hint: { zh: '不填则按选项和答案判断', en: 'Inferred from the options and the answer when empty' },
    options: typeNames,
  },
  { key: 'stem', heading: { zh: '题干', en: 'Question' }, synonyms: ['题目', '试题', '题目内容', '试题内容', '问题'], required: true },
  ...letters.map((letter, n) => ({
    key: `option${letter}`,
    heading: { zh: `选项${letter}`, en: `Option ${letter}` },
    synonyms: [letter, `${letter}选项`, `答案${letter}`, `选项${n + 1}`],
  })),
  {
    key: 'key',
    heading: { zh: '答案', en: 'Answer' },
    synonyms: ['正确答案', '参考答案', '标准答案'],
    required: true,
    hint: {
      zh: '选择题如 ABD；判断题填对或错；填空题各空用分号分隔，同一空的多个答案用 | 分隔',
      en: 'ABD for choices; 对 or 错; blanks separated by semicolons, and alternatives by |',
    },
  },
  { key: 'explanation', heading: { zh: '解析', en: 'Explanation' }, synonyms: ['答案解析', '试题解析', '题目解析'] },
  { key: 'topic', heading: { zh: '专题', en: 'Topic' }, synonyms: ['知识点', '分类', '章节', '所属专题'] },
  {
    key: 'usage',
    heading: { zh: '用途', en: 'Usage' },
    hint: { zh: '练习题连同答案向党员公开；考试题仅用于考试', en: 'Members see practice questions with their answers' },
    options: questionUsages.map((usage) => questionUsages.words[usage].zh),
  },
]

const typePatterns: readonly [QuestionType, RegExp][] = [
  ['MULTIPLE', /^(多选|多项|不定项|multiple)/i],
  ['SINGLE', /^(单选|单项|single)/i],
  ['TRUE_FALSE', /^(判断|是非|true)/i],
  ['FILL_IN', /^(填空|fill)/i],
  ['ESSAY', /^(简答|问答|论述|essay)/i],
]

/** Returns `A` for true, `B` for false. */
function parseTruth(text: string): string | undefined {
  const word = compact(text).replace(/(。|\.|\uFE0F)$/, '')
  if (/^(对|正确|是|√|✓|✔|v|t|true|y|yes)$/i.test(word)) return 'A'
  return /^(错|错误|不对|不正确|否|×|✗|✘|✕|x|f|false|n|no)$/i.test(word) ? 'B' : undefined
}

/** Reads `ABD`, `a,b,d` and `Ａ、Ｂ、Ｄ`, or the text of one option. Other text is returned as it is, and then names no option. */
function parseLetters(text: string, options: readonly string[]): string[] {
  const typed = compact(text)
    // A remark, as in C（见条例）.
    .replace(/(?<=^[A-J,、]+)\([^A-J]*\)。?$/i, '')
    .replaceAll(/[,、;|/.。()]/g, '')
    .toUpperCase()
  const areLetters = /^[A-Z]+$/.test(typed)
  const namesOptions = areLetters && typed.split('').every((letter) => letters.slice(0, options.length).includes(letter))
  const truth = parseTruth(text)
  const named = options.findIndex((option) => compact(option) === compact(text) || (truth !== undefined && parseTruth(option) === truth))
  if (named >= 0 && !namesOptions) return [optionLetters.charAt(named)]
  return areLetters ? typed.split('').toSorted() : [text]
}

const countBlanks = (stem: string): number => stem.match(/[_＿]{2,}|[(（]\s*[)）]/g)?.length ?? 0

function parseBlanks(text: string, stem: string): string[] {
  const split = (separator: RegExp) => text.split(separator).flatMap((part) => part.trim().replaceAll('｜', '|') || [])
  const count = countBlanks(stem)
  return [/[;；\n]/, /[、,，]/, /\s+/].map(split).find((parts) => parts.length === count) ?? (count === 1 ? [text] : split(/[;；\n]/))
}

function inferType(stem: string, options: readonly string[], key: string): QuestionType {
  if (options.length > 0) return parseLetters(key, options).length > 1 ? 'MULTIPLE' : 'SINGLE'
  if (parseTruth(key) !== undefined && !/[_＿]{2}/.test(stem)) return 'TRUE_FALSE'
  // Letters without options are a choice question that lost its options.
  if (/^[A-J]+$/.test(key)) return 'SINGLE'
  return countBlanks(stem) > 0 ? 'FILL_IN' : 'ESSAY'
}

function parseKey(type: QuestionType, text: string, stem: string, options: readonly string[]): string[] {
  if (text === '') return []
  if (isChoice(type)) return parseLetters(text, options)
  if (type !== 'TRUE_FALSE') return type === 'FILL_IN' ? parseBlanks(text, stem) : [text]
  // A sheet may list 对 and 错 as options, in either order, and give a letter.
  const letter = compact(text).toUpperCase()
  return [parseTruth(text) ?? parseTruth(options[letters.indexOf(letter)] ?? '') ?? letter]
}

function findContentProblem(content: QuestionContent, typedKey: string): RowProblem | undefined {
  const { type, stem, options, key } = content
  if (stem === '') return rowError('stem', '请填写题干。', 'Enter the question.')
  const gap = options.indexOf('')
  if (gap >= 0)
    return rowError(
      `option${letters[gap]}`,
      `选项${letters[gap]}为空，请按顺序填写。`,
      `Option ${letters[gap]} is empty. Fill the options in order.`,
    )
  if (type === 'TRUE_FALSE' && key.some((letter) => !['A', 'B'].includes(letter)))
    return rowError('key', `无法识别“${typedKey}”，判断题请填写“对”或“错”。`, `"${typedKey}" is not recognised. Enter 对 or 错.`)
  const blanks = countBlanks(stem)
  if (type === 'FILL_IN' && blanks > 1 && key.length !== blanks)
    return rowError(
      'key',
      `题干有${blanks}个空，答案有${key.length}个，请用分号分隔各空。`,
      `There are ${blanks} blanks and ${key.length} answers. Separate them with semicolons.`,
    )
  const problem = findQuestionProblem(content)
  if (problem !== undefined) return rowError(problem.field === 'key' ? 'key' : 'optionA', problem.zh, problem.en)
  if (QuestionContent.safeParse(content).success) return undefined
  return rowError(
    null,
    '内容过长：题干、答案和解析各限2000字，选项限500字，填空限10个。',
    'Too long: at most 2,000 characters per text, 500 per option, and 10 blanks.',
  )
}

function parse({ cells }: SourceRow, defaultUsage: NewQuestion['usage']): ParsedRow<NewQuestion> {
  const { type: typeName = '', stem = '', key: typedKey = '', explanation = '', topic = '', usage: usageName = '' } = cells
  const refuse = (problem: RowProblem) => ({ value: undefined, display: { ...cells }, problems: [problem] })
  const listed = letters.map((letter) => (cells[`option${letter}`] ?? '').replace(new RegExp(`^${letter}\\s*[.．、]\\s*(?=\\S)`), ''))
  const options = listed.slice(0, listed.findLastIndex((option) => option !== '') + 1)
  const type = /^(选择题?)?$/.test(typeName)
    ? inferType(stem, options, typedKey)
    : typePatterns.find(([, pattern]) => pattern.test(compact(typeName)))?.[0]
  if (type === undefined)
    return refuse(
      rowError(
        'type',
        `不支持“${typeName}”，请改为${typeNames.join('、')}之一。`,
        `"${typeName}" is not supported. Use ${typeNames.join(', ')}.`,
      ),
    )
  const usage =
    usageName === ''
      ? defaultUsage
      : /^(练习|practice)/i.test(usageName)
        ? 'PRACTICE'
        : /^(考试|exam)/i.test(usageName)
          ? 'EXAM'
          : undefined
  if (usage === undefined) return refuse(rowError('usage', '用途请填写“练习题”或“考试题”。', 'Enter 练习题 or 考试题.'))
  if (topic.length > 40) return refuse(rowError('topic', '专题名称最多40个字，请缩短。', 'Shorten the topic to 40 characters.'))
  const key = parseKey(type, typedKey, stem, options)
  const content = { type, stem, options: type === 'TRUE_FALSE' ? [] : options, key, explanation }
  const problem = findContentProblem(content, typedKey)
  if (problem !== undefined) return refuse(problem)
  const shownKey = type === 'TRUE_FALSE' ? (key[0] === 'A' ? '对' : '错') : key.join(isChoice(type) ? '' : '；')
  const shownOptions = Object.fromEntries(options.map((option, n) => [`option${letters[n]}`, option]))
  const display = { ...cells, ...shownOptions, type: questionTypes.words[type].zh, usage: questionUsages.words[usage].zh, key: shownKey }
  return { value: { ...content, topic, usage }, display, problems: [] }
}

/** @param usage of the rows that name none */
export const questionsFormat = (usage: NewQuestion['usage']): ImportFormat<NewQuestion> => ({
  fields,
  parse: (row) => parse(row, usage),
  acceptsQuestionText: true,
  keyOf: (question) => fingerprintOf(question).toString('hex'),
  duplicateHint: { zh: '题干和选项都相同的试题只保留一道。', en: 'Keep only one question with this text and these options.' },
})
