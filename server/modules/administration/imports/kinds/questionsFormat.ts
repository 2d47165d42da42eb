/** The columns of a question sheet, and the checks on a row. */
import type { RowProblem } from '#contract/administration/imports'
import { questionUsages } from '#contract/party-life/questionbank'
import { findQuestionProblem, isChoice, optionLetters, QuestionContent, type QuestionType, questionTypes } from '#contract/party-life/quiz'
import { fingerprintOf, type NewQuestion } from '#modules/party-life/questionbank'
import type { ImportField, ImportFormat, ParsedRow, SourceRow } from '../definition.ts'
import { guessColumns, keyHeadings, stemHeadings } from '../questionText/columns.ts'
import { tooManyOptions } from '../questionText/doubts.ts'
import { parseTopic } from '../questionText/headings.ts'
import { takeInlineKey } from '../questionText/inlineKey.ts'
import { splitOptionCell, splitOptions } from '../questionText/options.ts'
import { checkPlausibility } from '../questionText/plausibility.ts'
import { pictureMark } from '../questionText/question.ts'
import { countBlanks, parseKeyLetters, parseTruth, parseTypeHeading, removeScore, removeSerialNumber } from '../questionText/syntax.ts'
import { compact, isBlank, rowError, rowWarning } from '../spreadsheet/cells.ts'
import type { TitleField } from '../spreadsheet/tables.ts'
import { inferType, parseKey, unwrapKey } from './questionsKeys.ts'

const letters = optionLetters.split('')
const optionPrefixes = ['选项', '答案', '备选答案', '备选项', '选择', 'option', 'option_', 'opt', 'choice', 'choice_', 'answer', 'answer_']
const typeNames = questionTypes.map((type) => questionTypes.words[type].zh)

const fields: readonly (ImportField | TitleField)[] = [
  {
    key: 'type',
    heading: { zh: '题型', en: 'Type' },
    synonyms: ['题目类型', '试题类型', '类型', '题类', 'Question type', 'question_type'],
    fromTitle: parseTypeHeading,
    hint: { zh: '不填则按选项和答案判断', en: 'Inferred from the options and the answer when empty' },
    options: typeNames,
  },
  { key: 'stem', heading: { zh: '题干', en: 'Question' }, synonyms: stemHeadings, required: true },
  ...letters.map((letter, n) => ({
    key: `option${letter}`,
    heading: { zh: `选项${letter}`, en: `Option ${letter}` },
    synonyms: [
      ...['', '选项', '项', '项目', '答案'].map((suffix) => letter + suffix),
      ...optionPrefixes.flatMap((prefix) => [letter, n + 1, '一二三四五六七八九十'.charAt(n)].map((name) => `${prefix}${name}`)),
    ],
  })),
  {
    key: 'key',
    heading: { zh: '答案', en: 'Answer' },
    synonyms: keyHeadings,
    required: true,
    hint: {
      zh: '选择题如 ABD；判断题填对或错；填空题各空用分号分隔，同一空的多个答案用 | 分隔',
      en: 'ABD for choices; 对 or 错; blanks separated by semicolons, and alternatives by |',
    },
  },
  {
    key: 'explanation',
    heading: { zh: '解析', en: 'Explanation' },
    synonyms: ['答案解析', '试题解析', '题目解析', '解释', 'Analysis', 'Feedback', 'Rationale'],
  },
  {
    key: 'topic',
    heading: { zh: '专题', en: 'Topic' },
    synonyms: ['知识点', '分类', '章节', '所属专题', 'Category', 'Chapter'],
    fromTitle: parseTopic,
  },
  {
    key: 'usage',
    heading: { zh: '用途', en: 'Usage' },
    hint: { zh: '练习题连同答案向党员公开；考试题仅用于考试', en: 'Members see practice questions with their answers' },
    options: questionUsages.map((usage) => questionUsages.words[usage].zh),
  },
  {
    key: 'options',
    heading: { zh: '全部选项', en: 'All options' },
    synonyms: ['选项', '备选项', '备选答案', '试题选项', '题目选项', '选项内容', '答案选项', '可选项', '选择项', 'Option', 'Choices'],
    hint: {
      zh: '选项未分列时填写，如“A.半年 B.一年”或“半年|一年”',
      en: 'Instead of one column per option: “A. Tea B. Rice” or “Tea|Rice”',
    },
  },
]

const typePatterns: readonly [QuestionType, RegExp][] = [
  ['MULTIPLE', /^(多选|多项|不定项|复选|multi|checkbox)/i],
  ['SINGLE', /^(单选|单项|single|radio|sc$)/i],
  ['TRUE_FALSE', /^(判断|是非|true|judg|bool|t\/?f$)/i],
  ['FILL_IN', /^(填空|fill|blank)/i],
  ['ESSAY', /^(简答|问答|论述|名词解释|essay|short)/i],
]

/** These names leave the type open. In English, a multiple-choice question may have one answer. */
const openType = /^((选择|案例|案例分析|材料分析|辨析|计算)题?|(multiple[-_]?)?choice|mcq?)?$/i

/** Reads the options from their columns, from one cell, or from the end of the stem. `options` is undefined if a cell cannot be split. */
function readOptions(cells: SourceRow['cells']): { stem: string; options: string[] | undefined } {
  const { stem = '', options: joined = '', key = '', type = '' } = cells
  const listed = letters.map((letter) => cells[`option${letter}`] ?? '')
  const filled = listed.slice(0, listed.findLastIndex((option) => option !== '') + 1)
  if (filled.length === 0 && isBlank(joined)) {
    const isChoiceKey = (key === '' || parseKeyLetters(key) !== undefined) && !/^[判填简问论]/.test(type)
    const { before, options, hasRepeat } = splitOptions(stem)
    return isChoiceKey && !hasRepeat ? { stem: before, options } : { stem, options: [] }
  }
  const split = isBlank(joined) ? [] : splitOptionCell(joined)
  if (split === undefined && filled.length < 2) return { stem, options: undefined }
  // A correction of one option replaces that part of the cell.
  const options = Array.from({ length: Math.max(filled.length, split?.length ?? 0) }, (_, n) => filled[n] || (split?.[n] ?? ''))
  const bare = options.map((option, n) => option.replace(new RegExp(`^[(（]?${letters[n]}\\s*[.．、:：)）]\\s*(?=\\S)`), ''))
  // In `A、B两类` the letter is part of the text.
  const areLettered = bare.every((text, n) => text === '' || text !== options[n])
  return { stem, options: bare.map((text, n) => (areLettered || !/^[A-Z]/.test(text) ? text : (options[n] ?? ''))) }
}

/** Also finds pictures in Markdown and in a WPS cell. */
const hasPicture = (text: string) => text.includes(pictureMark) || /!\[[^[\]]{0,100}\]\(|DISPIMG\(/.test(text)

function findPictureProblems({ stem, options, key, explanation }: QuestionContent): RowProblem[] {
  if ([stem, ...options, ...key].some(hasPicture))
    return [
      rowError('stem', '试题不能包含图片或公式，请将其改写为文字。', 'A question cannot hold a picture or formula. Replace it with text.'),
    ]
  return hasPicture(explanation) || /<img |[如见看][下上左右]?图(?![书纸片像形])|(?<!以)[下上]图[中所是为，]|图中所示/.test(stem)
    ? [
        rowWarning(
          'stem',
          '本题引用了图片，图片不会导入，请确认没有图片也能作答。',
          'The question refers to a picture, which is not imported. Check that it can be answered.',
        ),
      ]
    : []
}

function findContentProblem(content: QuestionContent, typedKey: string): RowProblem | undefined {
  const { type, stem, options, key } = content
  if (stem === '') return rowError('stem', '请填写题干。', 'Enter the question.')
  if (options.length > letters.length) return tooManyOptions
  if (isChoice(type) && options.length === 0 && countBlanks(stem) > 0)
    return rowError(
      'optionA',
      '请至少填写两个选项；如为填空题，请将题型改为“填空题”。',
      'Enter at least two options, or set the type to 填空题 for a fill-in.',
    )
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
  const { type: typeName = '', topic = '', usage: usageName = '' } = cells
  const refuse = (problem: RowProblem) => ({ value: undefined, display: { ...cells }, problems: [problem] })
  const read = readOptions(cells)
  if (read.options === undefined)
    return refuse(
      rowError(
        'options',
        '无法区分各个选项，请写成“A.半年 B.一年”，或用 | 分隔。',
        'The options cannot be told apart. Write “A. Tea B. Rice”, or separate them with |.',
      ),
    )
  const written = {
    type: typeName,
    stem: removeSerialNumber(read.stem),
    options: read.options,
    key: read.options.length > 0 ? (cells.key ?? '') : unwrapKey(cells.key ?? ''),
    explanation: cells.explanation ?? '',
    problems: [],
  }
  // Some programs export the answers of a fill-in or essay question as its options.
  if (
    /^[填简问论名]/.test(typeName) &&
    written.options.length > 0 &&
    parseKeyLetters(written.key) === optionLetters.slice(0, written.options.length)
  )
    [written.key, written.options] = [written.options.join('；'), []]
  const { stem: scoredStem, options, key: typedKey, explanation, problems } = { ...written, ...takeInlineKey(written) }
  const stem = removeScore(scoredStem)
  const isMissingOptions =
    options.length === 0 && ((typeName.startsWith('选择') && typedKey === '') || (/^[简问论]/.test(typeName) && /^[A-J]$/.test(typedKey)))
  if (isMissingOptions)
    return refuse(rowError('optionA', '未找到本题的选项，请填写选项或核对题型。', 'No options were found. Enter them, or check the type.'))
  const type = openType.test(compact(typeName))
    ? inferType(stem, options, typedKey)
    : typePatterns.find(([, pattern]) => pattern.test(parseTypeHeading(typeName) ?? compact(typeName)))?.[0]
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
  const { key, warning } = parseKey(type, typedKey, stem, options)
  const listsTruth = type === 'TRUE_FALSE' && options.every((option) => isBlank(option) || parseTruth(option) !== undefined)
  const content = { type, stem, options: listsTruth ? [] : options, key, explanation }
  // The user could not confirm an error from here, and brackets may hold something other than a key.
  const doubts = [
    ...problems.map((each): RowProblem => ({ ...each, severity: 'warning' })),
    ...(warning === undefined ? [] : [warning]),
    ...findPictureProblems(content),
  ]
  const problem = doubts.find(({ severity }) => severity === 'error') ?? findContentProblem(content, typedKey)
  if (problem !== undefined) return refuse(problem)
  const shownKey = type === 'TRUE_FALSE' ? (key[0] === 'A' ? '对' : '错') : key.join(isChoice(type) ? '' : '；')
  const shownOptions = Object.fromEntries(options.map((option, n) => [`option${letters[n]}`, option]))
  const display = {
    ...cells,
    ...shownOptions,
    stem,
    explanation,
    options: '',
    type: questionTypes.words[type].zh,
    usage: questionUsages.words[usage].zh,
    key: shownKey,
  }
  return { value: { ...content, topic, usage }, display, problems: [...doubts, ...checkPlausibility(content, typeName === '')] }
}

/** @param usage of the rows that name none */
export const questionsFormat = (usage: NewQuestion['usage']): ImportFormat<NewQuestion> => ({
  fields: fields.map((field) => ({ ...field, asShown: true })),
  guessColumns,
  parse: (row) => parse(row, usage),
  acceptsQuestionText: true,
  keyOf: (question) => fingerprintOf(question).toString('hex'),
  duplicateHint: { zh: '题干和选项都相同的试题只保留一道。', en: 'Keep only one question with this text and these options.' },
})
