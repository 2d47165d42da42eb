import { Document, Packer, Paragraph, Table, TableCell, TableRow, TextRun } from 'docx'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { gradeResponse } from '#contract/party-life/quiz'
import { DomainError } from '#platform'
import { buildWorkbook } from '../../../../test/fixtures/workbook.ts'
import { questionsFormat } from '../kinds/questionsFormat.ts'
import { checkFile } from '../spreadsheet/check.ts'
import { readNumbered } from './numbered.ts'

const check = (file: string | Buffer, name = 'a.txt') => checkFile(questionsFormat('EXAM'), Buffer.from(file), name, '2026-01-01')

/** Returns each question as `stem/options/key`, followed by the errors. */
async function read(file: string | Buffer, name?: string): Promise<string[]> {
  const { rows, problems } = await check(file, name)
  return [
    ...rows.map(({ stem, options, key }) => `${stem}/${options.join()}/${key.join()}`),
    ...problems.filter(({ severity }) => severity === 'error').map(({ message }) => message.zh),
  ]
}

const three = '1. 甲\nA.一 B.二\n2. 乙\nA.一 B.二\n3. 丙\nA.一 B.二\n'
const threeRead = ['甲/一,二/A', '乙/一,二/B', '丙/一,二/A']

test('a heading or a rule after a key does not join it, and unused lines are listed', async () => {
  const { rows, problems } = await check('防汛题库\n1. 党费按____交纳。\n答案：月\n第二章 防汛\n1. 汛期可以离岗。\n答案：错\n-----')
  expect(rows).toMatchObject([{ key: ['月'] }, { type: 'TRUE_FALSE', key: ['B'], topic: '第二章 防汛' }])
  expect(problems.map(({ message }) => message.zh)).toEqual([
    expect.stringMatching(/第1行.*防汛题库/),
    expect.stringMatching(/第7行.*-----/),
  ])
})

test.each([
  ['a unit in brackets', '1. 应低于（ ）dB（A）\nA.70 B.85\n答案：B', ['应低于（ ）dB（A）/70,85/B']],
  ['a unit and a key in brackets', '1. 应低于（ B ）dB（A）\nA.70 B.85', ['应低于（　）dB（A）/70,85/B']],
  ['a unit on a wrapped line', '1. 应低于\n（ ）dB（A）。\n（A）70 （B）85\n答案：B', ['应低于（ ）dB（A）。/70,85/B']],
  ['options in two columns', '1. 题\nA.甲 C.丙\nB.乙 D.丁\n答案：B', ['题/甲,乙,丙,丁/B']],
  ['options without dots', '1. 题\nA 甲\nB 乙\nC丙\n答案 C', ['题/甲,乙,丙/C']],
  [
    'letters inside options',
    '1. A、B两地缺（ ）\nA、维生素B、C\nB、钙\nC、A、B都对\n答案：C',
    ['A、B两地缺（ ）/维生素B、C,钙,A、B都对/C'],
  ],
  ['everything on one line', '1.题（ ）A.甲B.乙 答案：B 解析：略', ['题（ ）/甲,乙/B']],
  [
    'a wrapped decimal',
    '1. 高度超过\n2.5米须系安全带。\n答案：对\n2.3个月算一季。\n答案：对',
    ['高度超过2.5米须系安全带。//A', '3个月算一季。//A'],
  ],
  ['mixed numbers', '1. 甲\n答案：对\n解析：因为。\n（2）乙\n答案：错\n3. 丙\n答案：对', ['甲//A', '乙//B', '丙//A']],
  ['numbers without dots', '1甲\n答案：对\n2乙\n答案：错\n31990年建成\n答案：对', ['甲//A', '乙//B', '1990年建成//A']],
  ['keys before the numbers', '（√）1.甲\n（×）2.乙', ['甲（　）//A', '乙（　）//B']],
  [
    'points in a model answer',
    '1. 怎么做？\n答：\n1.报告；\n2.转移。\n2. 为什么？\n答：安全。',
    ['怎么做？//1.报告；\n2.转移。', '为什么？//安全。'],
  ],
  ['points in a stem', '1. 顺序是：\n1.报告\n2.转移\nA.12 B.21\n答案：A', ['顺序是：\n1.报告\n2.转移/12,21/A']],
  ['Markdown', '# 防汛\n### 1. 题\n- A. 甲\n- B. 乙\n\n**答案：** B\n\n---', ['题/甲,乙/B']],
  ['a ticked option', '1. 题 [单选题]\nA.甲\nB.乙(正确答案)', ['题/甲,乙/B']],
  ['a key with its text', '1. 题\nA.甲\nB.乙\n答案：B.乙', ['题/甲,乙/B']],
  ['a key on a wrapped line', '1. 这是\n（A）。\nA、甲 B、乙', ['这是（　）。/甲,乙/A']],
  ['an abbreviation in brackets', '1. 认证机构（CA）是（B）\nA.甲 B.乙 C.丙', ['认证机构（CA）是（　）/甲,乙,丙/B']],
  ['an answer without a label', '简答题\n1. 怎么做？\n先报告险情，再转移群众。', ['怎么做？//先报告险情，再转移群众。']],
  ['empty explanations', '甲\n答案：对\n解析：\n乙\n答案：错', ['甲//A', '乙//B']],
  ['corrections', '1.甲\n答案：错误，应为一年。\n2.乙（×）改正：两年\n3.丙 √', ['甲//B', '乙（　）//B', '丙//A']],
  ['a chapter named in a stem', '1.依照\n第三章的规定\n应当报告。\n答案：对', ['依照第三章的规定应当报告。//A']],
  ['keys below a bare label', '1.甲\n正确答案\n对\n2.乙\n正确答案\n错', ['甲//A', '乙//B']],
  ['dots after only some letters', '1. 题\nA.甲 B.乙 C丙 D丁\n答案：A', ['题/甲,乙,丙,丁/A']],
  [
    'brackets that are no blanks',
    '填空题\n1. 《条例（试行）》规定县（市、区）不低于（五）MPa(G)。',
    ['《条例（试行）》规定县（市、区）不低于____MPa(G)。//五'],
  ],
  ['filled blanks', '一、填空题\n1. 党费按（月）交纳。', ['党费按____交纳。//月']],
  [
    'a passage',
    '回答1-2题：\n河水上涨。\n1.甲（√）\n2.乙（×）\n3.丙（√）',
    ['回答1-2题：\n河水上涨。\n甲（　）//A', '回答1-2题：\n河水上涨。\n乙（　）//B', '丙（　）//A'],
  ],
  [
    'keys by section',
    '一、单选题\n1.甲\nA.一 B.二\n二、填空题\n1.按____交\n2.在____交\n参考答案\n二、填空题\n1.月 2.支部\n一、单选题\n1.B',
    ['甲/一,二/B', '按____交//月', '在____交//支部'],
  ],
  ['keys after each section', `${three}答案：1-3 ABA\n二、判断题\n1.丁\n2.戊\n答案\n1.√ 2.×`, [...threeRead, '丁//A', '戊//B']],
])('a text with %s is read', async (_name, text, expected) => {
  expect(await read(text)).toEqual(expected)
})

test.each([
  '参考答案\n1-3 ABA',
  '1～2：A B 3.A',
  '答案：\n3.A 1.A 2.B',
  '参考答案\n题号 1 2 3\n答案 A B A',
  '参考答案\n|题号|答案|\n|-|-|\n|1|A|\n|2|B|\n|3|A|',
  '答案与解析\n1.【答案】A【解析】略。\n2.B 解析：略。\n3.A。见条例。',
])('the list of keys %j is matched by number', async (keys) => {
  expect(await read(three + keys)).toEqual(threeRead)
})

test('an empty key does not take the next question as its text', async () => {
  expect((await check('甲\n答案：\n汛期不得离岗。\n答案：对')).rows).toMatchObject([{ stem: '汛期不得离岗。', key: ['A'] }])
})

test('a range with too few keys answers none of its questions', async () => {
  expect((await check(`${three}参考答案\n1-2 A 3.B`)).rows).toMatchObject([{ stem: '丙', key: ['B'] }])
})

test.each([
  '题目,选项,答案\n哪些（ ）,A.甲 B.乙 C.丙,A C',
  '题目,选项,答案\n哪些（ ）,甲|乙|丙,甲；丙',
  '题目,答案\n"哪些（ ）\nA.甲\nB.乙\nC.丙",AC',
  'question,option_a,option_b,option_c,correct_answer\n哪些（ ）,甲,乙,丙,"1,3"',
  '1,哪些（ ）,甲,乙,丙,AC',
  '1.哪些（ ）\nA.甲\nB.乙\nC.丙\n答案：AC',
])('the table %j holds a multiple-choice question', async (text) => {
  expect(await read(text, 'a.csv')).toEqual(['哪些（ ）/甲,乙,丙/A,C'])
})

test.each([
  ['题,甲|乙,B（见第十一条）', { key: ['B'], explanation: '见第十一条' }],
  ['题,甲|乙,B。见GB 1', { key: ['B'], explanation: '见GB 1' }],
  ['按____交,,月（见规定）', { key: ['月'], explanation: '见规定' }],
  ['题,甲|乙|丙,A（甲）、C（丙）', { key: ['A', 'C'], explanation: '' }],
  ['题,甲|乙|丙|丁,A-D', { key: ['A', 'B', 'C', 'D'] }],
  ['血型为____型,,AB', { type: 'FILL_IN', key: ['AB'] }],
  ["是谁？,,['张三']", { type: 'ESSAY', key: ['张三'] }],
  ['277.(1分)题,甲|乙,A', { stem: '题' }],
  ['8、1990年建成。（2分）,,对', { stem: '1990年建成。' }],
  ['0.4kV是低压,,对', { stem: '0.4kV是低压' }],
  ['7、8月是汛期,,对', { stem: '7、8月是汛期' }],
  ['1.报告 2.转移,,对', { stem: '1.报告 2.转移' }],
])('the row %s is read as %j', async (row, expected) => {
  expect((await check(`题干,选项,答案\n${row}`, 'a.csv')).rows).toMatchObject([expected])
})

test.each([
  ['按（ ）交,,[]', 'error', '请填写答案'],
  ['题,甲|乙,A（乙）', 'error', '答案'],
  ['按____交,,AB', 'error', '填空题'],
  [`有（ ）,,"['甲', '乙']"`, 'warning', '1个空'],
  ['按____交,,月（或季）', 'warning', '括号'],
  ['题,A.甲 B.乙 C丙,A', 'warning', 'C丙'],
  ['题,甲|乙 答案：B,A', 'warning', '答案：B'],
  ['题,甲|乙 2.何时转移？,A', 'warning', '何时转移'],
])('the row %s gets a problem of severity %s', async (row, severity, text) => {
  const { problems } = await check(`题干,选项,答案\n${row}`, 'a.csv')
  expect(problems).toMatchObject([{ severity, message: { zh: expect.stringContaining(text) } }])
})

test.each([
  ['a type label in an option', '1.题\nA甲\n等\nB乙\n2/9单选题\n何时转移\nC 丙\n答案 B'],
  ['a blank line in an option', '1.题\nA甲\n等\nB乙\n\n何时转移\nC 丙\n答案 B'],
  ['a question in its model answer', '1.怎么做？\n答：报告。\n汛期从（）月开始。'],
])('a question with %s is held back', async (_name, text) => {
  expect(await read(text)).toEqual([expect.stringContaining('两道题连在一起')])
})

test('an underlined answer in a Word file becomes a blank without a section heading', async () => {
  const children = ['1. 预备期为|  B  |。', 'A.半年 B.一年', '2. 宗旨是|为人民服务|。'].map(
    (line) => new Paragraph({ children: line.split('|').map((text, n) => new TextRun(n === 1 ? { text, underline: {} } : text)) }),
  )
  const file = await Packer.toBuffer(new Document({ sections: [{ children }] }))
  expect(await read(file, 'a.docx')).toEqual(['预备期为____。/半年,一年/B', '宗旨是____。//为人民服务'])
})

test('a question that looks like a header or a remark is read', async () => {
  const text = '题干,A,B,C,答案\n先看（ ）,问题,答案,解析,A\n题干,A,B,C,答案\n说明：汛期不得离岗。,,,,对\n备注：每题一分'
  expect(await read(text, 'a.csv')).toEqual(['先看（ ）/问题,答案,解析/A', '说明：汛期不得离岗。//A'])
})

test('numeric keys count from 0 if one of them is 0', async () => {
  expect(await read('question,options,answer\n甲,一|二,0\n乙,一|二,1\n丙,一|二,0', 'a.csv')).toEqual(threeRead)
})

test('percentages, fractions and dates are read as Excel shows them', async () => {
  const shown = (value: number | Date, numFmt: string) => ({ value, style: { numFmt } })
  const row = ['题', shown(0.005, '0.0%'), shown(2 / 3, '# ?/?'), shown(new Date('2026-07-01'), 'm"月"d"日"'), 'A']
  const file = await buildWorkbook({ 题: [['题干', 'A', 'B', 'C', '答案'], row] })
  expect(await read(file, 'a.xlsx')).toEqual(['题/0.5%,2/3,7月1日/A'])
})

test('a Word file is read with automatic numbers, a coloured key, an underlined blank and tables', async () => {
  const item = (level: number, ...children: TextRun[]) => new Paragraph({ numbering: { reference: 'list', level }, children })
  const table = (...rows: string[][]) =>
    new Table({
      rows: rows.map((cells) => new TableRow({ children: cells.map((text) => new TableCell({ children: [new Paragraph(text)] })) })),
    })
  const children = [
    item(0, new TextRun('按'), new TextRun({ text: '   ', underline: {} }), new TextRun('交')),
    item(1, new TextRun('年')),
    item(1, new TextRun({ text: '月', color: 'FF0000' })),
    item(0, new TextRun('乙')),
    item(0, new TextRun('丙')),
    table(['题号', '2', '3'], ['答案', '√', '×']),
    table(['题目', '答案'], ['丁', '对']),
  ]
  const levels = [
    { level: 0, format: 'decimal', text: '%1.' },
    { level: 1, format: 'upperLetter', text: '%2.' },
  ] as const
  const file = await Packer.toBuffer(new Document({ numbering: { config: [{ reference: 'list', levels }] }, sections: [{ children }] }))
  expect(await read(file, 'a.docx')).toEqual(['按____交/年,月/B', '乙//A', '丙//B', '丁//A'])
})

test.each([
  ['《试验条例》', '试验条例', 1],
  ['“三会一课”', '"三会一课"！', 1],
  ['甲、乙', '甲，乙；', 1],
  ['1.5', '１．５。', 1],
  ['1.5', '15', 0],
  ['-5', '5', 0],
  ['<5', '>5', 0],
  ['10²', '102', 0],
  ['《》', '“”', 0],
])('the key %s and the answer %s earn %i', (key, answer, share) => {
  expect(gradeResponse({ type: 'FILL_IN', key: [key] }, [answer])).toBe(share)
})

const phrase = fc.string({ unit: fc.constantFrom(...'山水田林路村镇河桥茶'.split('')), minLength: 2, maxLength: 25 })
const record = fc.record({
  text: phrase,
  options: fc.oneof(fc.array(phrase, { maxLength: 0 }), fc.array(phrase, { minLength: 2, maxLength: 6 })),
  pick: fc.nat(99),
})
const layout = fc.record({
  number: fc.constantFrom('#. ', '#、', '#．', '（#）', '第#题 ', ''),
  letter: fc.constantFrom('#. ', '#、', '#．', '（#）', '#) ', '#：'),
  gap: fc.constantFrom('\n', ' ', '\t', '\n\n', '\n第 3 页 共 9 页\n'),
  key: fc.constantFrom('\n答案：#', '\n【正确答案】#\n解析：见条例。', ' 参考答案: #', 'brackets', 'list'),
  between: fc.constantFrom('\n', '\r\n\r\n', '\n-----\n', '\n第二章 防汛\n', '\n某县知识竞赛题库\n', '\n- 2 -\n'),
  wrap: fc.constantFrom('', '\n'),
  restartAfter: fc.constantFrom(3, 100),
})

test('questions in random ordinary layouts are read back', async () => {
  const property = fc.property(fc.array(record, { minLength: 2, maxLength: 7 }), layout, (records, style) => {
    // Without numbers, only the line with the key shows where a question ends.
    fc.pre(style.number !== '' || style.key.includes('#'))
    const questions = records.map(({ text, options, pick }, n) => {
      const letter = 'ABCDEF'.charAt(pick % (options.length || 2))
      const key = options.length > 0 ? letter : '√×'.charAt(pick % 2)
      const number = String((n % style.restartAfter) + 1)
      const lines = [
        `${style.number.replace('#', number)}${text}${style.wrap}之${n}（${style.key === 'brackets' ? key : '　'}）`,
        ...options.map((option, at) => style.letter.replace('#', 'ABCDEF'.charAt(at)) + option),
      ]
      const written = lines.join(style.gap) + (style.key.includes('#') ? style.key.replace('#', key) : '')
      return { written, listed: `${number}.${key}`, expected: `${text}之${n}（　）/${options.join()}/${key}` }
    })
    const list = style.key === 'list' ? `\n参考答案\n${questions.map(({ listed }) => listed).join(' ')}` : ''
    const file = questions.map(({ written }) => written).join(style.between) + list
    const found = readNumbered(file.split(/\r?\n/).map((text, index) => ({ line: index + 1, text }))).questions
    expect(
      found.flatMap(({ problems }) => problems.filter(({ severity }) => severity === 'error')),
      file,
    ).toEqual([])
    expect(
      found.map(({ stem, options, key }) => `${stem}/${options.join()}/${key}`),
      file,
    ).toEqual(questions.map(({ expected }) => expected))
  })
  await fc.assert(property, { numRuns: 1000 })
})

test('random fragments are read or refused with a message', async () => {
  const fragments =
    '1. 2、 (1) A. B. （A） 答案： 解析： 参考答案 1-3 9-1 AB √ 一、单选题 第一章 材料： 题号 题目,选项,答案 ____ { } = ~ | , " [ **'.split(
      ' ',
    )
  const text = fc.string({
    unit: fc.oneof(fc.constantFrom(...fragments), fc.constantFrom('\n', ' ', '\t', '甲', '😀')),
    maxLength: 80,
    size: 'max',
  })
  const property = fc.property(text, fc.constantFrom('a.txt', 'a.csv'), async (file, name) => {
    const result = await check(file, name).catch((error: unknown) => error)
    expect(result instanceof Error && !(result instanceof DomainError) ? result : undefined).toBeUndefined()
  })
  await fc.assert(property, { numRuns: 200 })
})
