import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { listBankQuestions } from '#contract/party-life/questionbank'
import { createTestApp, type TestApp } from '#test-app'
import { importFile, type ImportInput, undoFile } from '../../../../test/drivers/importFile.ts'
import { checkFile } from '../spreadsheet/check.ts'
import { questionsFormat } from './questionsFormat.ts'

vi.setConfig({ testTimeout: 120_000 })

let testApp: TestApp
beforeAll(async () => {
  testApp = await createTestApp()
})
afterAll(() => testApp.close())

const format = questionsFormat('EXAM')
const parseCells = (cells: Record<string, string>) => format.parse({ cells } as Parameters<typeof format.parse>[0], '2026-01-01')

const checkText = (text: string) => checkFile(format, Buffer.from(text), 'a.txt', '2026-01-01')

/** Returns the questions of a text, then the errors of those that failed. */
async function parseText(text: string) {
  const { rows, problems } = await checkText(text)
  return [...rows, ...problems.filter(({ severity }) => severity === 'error').map(({ message }) => message.zh)]
}

const options = { optionA: '甲', optionB: '乙', optionC: '丙', optionD: '丁' }

test.each(['ABD', 'a,b,d', 'Ａ、Ｂ、Ｄ', 'D B A', 'A；B；D。', 'ABD（见条例）'])('the key %s names three options', (key) => {
  expect(parseCells({ stem: '题', ...options, key }).value).toMatchObject({ type: 'MULTIPLE', key: ['A', 'B', 'D'] })
})

test.each([
  ['对', 'A'],
  ['√', 'A'],
  ['正确', 'A'],
  ['×', 'B'],
  ['错误', 'B'],
])('the key %s is read as true or false', (key, letter) => {
  expect(parseCells({ stem: '题', key }).value).toMatchObject({ type: 'TRUE_FALSE', key: [letter] })
})

test('numbered text from Word keeps its sections, inline keys and explanations', async () => {
  const text = `党务知识测试
一、单项选择题（每题2分）
1．预备期为（B）。
A．半年 B．一年 C．两年
2、党费按什么交纳？
A、月
B、年
答案：A
解析：按月交纳。
二、判断题
3. 预备党员有表决权。（×）
三、填空题
4. 三会一课中的课指____，每年至少讲____次。
答案：党课；1|一`
  expect(await parseText(text)).toMatchObject([
    { type: 'SINGLE', stem: '预备期为（　）。', options: ['半年', '一年', '两年'], key: ['B'] },
    { type: 'SINGLE', options: ['月', '年'], key: ['A'], explanation: '按月交纳。' },
    { type: 'TRUE_FALSE', key: ['B'] },
    { type: 'FILL_IN', key: ['党课', '1|一'] },
  ])
})

test.each([
  ['lost numbers', '甲题\nA. 一\nB. 二\n答案：B\n解析：因为。\n乙题\nA. 一\nB. 二\n答案：A'],
  ['small letters', '第1题 甲题\na) 一\nb) 二\n答案：B\n第2题 乙题\na) 一\nb) 二\n答案：A'],
  ['the keys at the end', '1. 甲题\nA. 一 B. 二\n2. 乙题\nA. 一 B. 二\n参考答案\n1.B 2.A'],
])('a text with %s gives the same questions', async (_name, text) => {
  expect(await parseText(text)).toMatchObject([
    { stem: '甲题', options: ['一', '二'], key: ['B'] },
    { stem: '乙题', options: ['一', '二'], key: ['A'] },
  ])
})

test.each([
  ['1. 题\nA. 甲\nB. 乙\nD. 丁\n答案：B', '选项C为空'],
  ['1. 题\nA. 甲\nB. 乙\nB. 丁\n答案：B', '出现了两次'],
  ['1. 哪个对（A）\nA. 甲\nB. 乙\n答案：B', '两个不同的答案'],
  ['1. 甲\n答案：对\n答案：错', '两个不同的答案'],
  ['1. 宗旨是____。\n答案：为人民\n服务', '第3行“服务”未计入'],
  ['1. 【选择题】水位看（B. 水尺）', '未找到本题的选项'],
  ['1. 题\nA.甲\nB.乙。\n另一题（ ）\nC.丙\n答案：A', '混有多段文字'],
  ['1. 根据上述材料，甲有责任。\n答案：对', '材料'],
])('a question that could be misread fails with its line, and the next one is read: %#', async (text, message) => {
  expect(await checkText(`${text}\n2. 丙\n答案：对`)).toMatchObject({
    rows: [{ stem: '丙' }],
    problems: expect.arrayContaining([
      expect.objectContaining({ line: 1, severity: 'error', message: expect.objectContaining({ zh: expect.stringContaining(message) }) }),
    ]),
  })
})

test('Aiken is read with or without blank lines', async () => {
  const text = 'Which river is red?\r\nA. Honghe\r\nB. Nujiang\r\nANSWER: A\r\nWhich is a lake?\r\nA) Ailao\r\nB) Dianchi\r\nANSWER: B\r\n'
  expect(await parseText(text)).toMatchObject([
    { stem: 'Which river is red?', options: ['Honghe', 'Nujiang'], key: ['A'] },
    { stem: 'Which is a lake?', options: ['Ailao', 'Dianchi'], key: ['B'] },
  ])
})

test('GIFT is read with titles, weights, feedback and escapes, and an unsupported type is named', async () => {
  const text = String.raw`// A comment
$CATEGORY: top/Rivers

::Q1:: Is 1 \= 1? {T}

::Q2::[html]<p>Pick two.</p>{~%50%Tea#Yes ~%50%Rice ~%-100%Ice ####Both grow here.}

The capital is {=Kunming =昆明} today.

Describe your village. {}

Match these. {=a -> 1 =b -> 2}`
  expect(await parseText(text)).toMatchObject([
    { type: 'TRUE_FALSE', stem: 'Is 1 = 1?', key: ['A'], topic: 'Rivers' },
    { type: 'MULTIPLE', stem: 'Pick two.', options: ['Tea', 'Rice', 'Ice'], key: ['A', 'B'], explanation: 'Both grow here.' },
    { type: 'FILL_IN', stem: 'The capital is ____ today.', key: ['Kunming|昆明'] },
    { type: 'ESSAY' },
    expect.stringContaining('匹配题'),
  ])
})

test('a key that names no option fails with its row, a second import adds nothing, and undo retires the questions', async () => {
  const person = await testApp.signIn('ORG_DEPARTMENT', '甲县委')
  const into = testApp.node('甲县委')
  const load = (file: ImportInput['file'], name?: string) => importFile(testApp, person, { kind: 'questions', into, file, name })
  const stems = async () =>
    (await person.call(listBankQuestions, { params: { organisationId: into.id }, query: {} })).items.map(({ stem }) => stem)
  const sheet = [
    ['题目', 'A', 'B', '正确答案'],
    ['预备期多长？', '半年', '一年', 'b'],
    ['党费怎么交？', '按月', '按年', 'E'],
  ]
  const first = await load(sheet)
  expect(first.outcomes).toEqual(['added', 'failed'])
  expect(first.rows[1]).toMatchObject({
    line: 3,
    problems: [{ field: 'key', message: { zh: expect.stringContaining('“E”没有对应的选项') } }],
  })
  expect(
    (await load(Buffer.from('1. 预备期多长？\nA. 半年\nB. 一年\n答案：B\n2. 题\nA. 一 B. 二 C. 三 D. 四\n答案：E'), '试题.txt')).outcomes,
  ).toEqual(['unchanged', 'failed'])
  expect(await stems()).toEqual(['预备期多长？'])
  await undoFile(testApp, person, first.id)
  expect(await stems()).toEqual([])
})
