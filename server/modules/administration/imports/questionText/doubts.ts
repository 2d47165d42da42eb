/** What the preview says about a doubtful question. An error holds the row back; a warning does not. */
import type { RowProblem } from '#contract/administration/imports'
import { rowError, rowWarning } from '../spreadsheet/cells.ts'
import type { TextLine } from './question.ts'

/** Shortens a text for a message. */
export const excerpt = (text: string): string => (text.length > 40 ? `${text.slice(0, 40).toWellFormed()}…` : text)

/** Two places give different keys. */
export const twoKeys = (one: string, other: string): RowProblem =>
  rowError(
    'key',
    `本题有两个不同的答案：“${excerpt(one)}”和“${excerpt(other)}”，请核对题干和答案。`,
    `The question has two answers, “${excerpt(one)}” and “${excerpt(other)}”. Check its text and answer.`,
  )

/** A line was added to a question to which it may not belong. */
export const lineJoined = ({ line, text }: TextLine): RowProblem =>
  rowWarning(
    null,
    `第${line}行“${excerpt(text)}”已计入本题，如不属于本题请删除。`,
    `Line ${line}, “${excerpt(text)}”, was read as part of this question. Remove it if it is not.`,
  )

/** A line was left out of a question to which it may belong. */
export const lineLeftOut = ({ line, text }: TextLine): RowProblem =>
  rowWarning(
    null,
    `第${line}行“${excerpt(text)}”未计入本题，如属于本题请补上。`,
    `Line ${line}, “${excerpt(text)}”, was left out. Add it if it is part of this question.`,
  )

/** Learners could not tell two options apart. */
export const identicalOptions = (first: string, second: string, text: string): RowProblem =>
  rowWarning(
    `option${second}`,
    `选项${first}和选项${second}都是“${excerpt(text)}”，请修改其中一个。`,
    `Options ${first} and ${second} are both “${excerpt(text)}”. Change one of them.`,
  )

export const repeatedOption = rowError(
  'optionA',
  '同一个选项字母出现了两次，可能是字母有误或两道题连在一起，请核对选项。',
  'An option letter occurs twice: it is mistyped, or two questions have run together. Check the options.',
)
export const tangledText = rowError(
  null,
  '本题混有多段文字，可能缺少选项字母或两道题连在一起，请核对题干、选项和答案。',
  'The question holds several passages: option letters are missing, or two questions have run together. Check its text, options and answer.',
)
export const tooManyOptions = rowError('optionA', '本题超过10个选项，请删减。', 'The question has more than 10 options. Remove some.')
export const noKey = rowError(
  'key',
  '未找到本题的答案。如确为试题，请填写题型和答案。',
  'No answer was found. If this is a question, enter its type and answer.',
)
export const unmatchedKey = rowError(
  'key',
  '答案列表中的题号或答案个数与试题对不上，请填写本题的答案。',
  'The numbers in the list of answers do not match the questions. Enter the answer.',
)
export const keyByPosition = rowError(
  'key',
  '答案列表的题号与试题不一致，已按先后顺序对应，请核对答案。',
  'The list of answers is numbered differently and was matched in order. Check the answer.',
)
export const keyFromEmphasis = rowWarning(
  'key',
  '答案取自加粗、下划线或彩色的文字，请核对。',
  'The answer was taken from bold, underlined or coloured text. Check it.',
)
export const keyFromBrackets = rowWarning(
  'key',
  '答案取自题干中的括号或横线，请核对题干和答案。',
  'The answer was taken from brackets or blanks in the question. Check both.',
)
export const keyFromText = rowWarning(
  'key',
  '问句后面的文字已作为参考答案，请核对题干和答案。',
  'The text after the question was read as its model answer. Check both.',
)
export const passageAdded = rowWarning(
  'stem',
  '已将前面的材料加入题干，如与本题无关请删除。',
  'The passage above was added to the question. Remove it if it does not apply.',
)
export const passageMissing = rowError(
  'stem',
  '本题引用了前面的材料，请将材料补入题干。',
  'The question refers to a passage above it. Add the passage to its text.',
)
export const noModelAnswer = rowWarning(
  'key',
  '未找到参考答案，请核对本题是否为简答题、题干中是否含有答案。',
  'No model answer was found. Check that this is an essay, and that its text does not hold the answer.',
)
export const essayAssumed = rowWarning(
  'key',
  '没有题型、选项和答案的行按简答题处理，请核对。',
  'A row without type, options or answer is read as an essay. Check it.',
)
export const lettersAsText = rowWarning(
  'key',
  '答案是字母但没有选项，已按填空题处理。如为选择题，请补上选项。',
  'The answer is letters, but there are no options, so this is read as a fill-in. Add the options if it is not.',
)
export const bracketsInKey = rowWarning(
  'key',
  '括号及其中的文字已计入答案。如为注释请移至解析；同一空的多个答案请用 | 分隔。',
  'The brackets and their text count as part of the answer. Move a note to the explanation, and separate alternatives with |.',
)
export const noBlank = rowWarning(
  'stem',
  '未找到填空的位置，请在题干中用 ____ 标出，或修改题型。',
  'No blank was found. Mark it with ____ in the question, or change the type.',
)
export const unclearBlanks = rowWarning(
  'stem',
  '题干用空格表示空，个数可能与答案不符。请用 ____ 标出每个空，并用分号分隔各空的答案。',
  'The blanks are typed as spaces and may not match the answers. Mark each with ____, and separate the answers with semicolons.',
)
export const truthAsText = rowWarning(
  'type',
  '答案表示对或错，但题型不是判断题，请核对题型。',
  'The answer means true or false, but the question has another type. Check the type.',
)

/** A stem may be a list of questions that could not be told apart. */
export const manyLines = (count: number): RowProblem =>
  rowError(
    'stem',
    `题干有${count}行，可能是多道题连在一起，请核对。如文件是用逗号分隔的表格，请将扩展名改为 .csv 后重新上传。`,
    `The question has ${count} lines, and may be several questions. Check it. If the file is a comma-separated table, upload it as .csv.`,
  )

/** Learners get one input per key. */
export const moreKeysThanBlanks = (keys: number, blanks: number): RowProblem =>
  rowWarning(
    'key',
    `题干有${blanks}个空，答案有${keys}个，学员须按顺序全部填写。如答出一个即可，请用 | 分隔。`,
    `There are more answers (${keys}) than blanks (${blanks}), and learners must give all in order. If one is enough, separate them with |.`,
  )

/** A field holds text that seems to belong elsewhere. */
export const strayText = (field: string, text: string): RowProblem =>
  rowWarning(
    field,
    `“${excerpt(text)}”可能是另一个选项、答案或另一道题的内容，请核对。`,
    `“${excerpt(text)}” may be another option, an answer or a part of another question. Check it.`,
  )
