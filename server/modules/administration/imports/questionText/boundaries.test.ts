/** Lines without a label: do they continue a field, head a topic or start a question? */
import { Document, Packer, Paragraph } from 'docx'
import { expect, test } from 'vitest'
import { questionsFormat } from '../kinds/questionsFormat.ts'
import { checkFile } from '../spreadsheet/check.ts'
import { readNumbered } from './numbered.ts'

const check = (file: string | Buffer, name = 'a.txt') => checkFile(questionsFormat('EXAM'), Buffer.from(file), name, '2026-01-01')
const read = (file: string) => readNumbered(file.split('\n').map((text, n) => ({ line: n + 1, text }))).questions
const quoting = (text: string) => [{ severity: 'warning', message: { zh: expect.stringContaining(text) } }]
const long = '汛期各村应当安排专人值班，发现险情立即报告并组织群众转移'
const choice = '1. 题\nA.甲 B.乙 C.丙 D.丁\n'
const last = '\n2. 末题。\n答案：对'

test.each([
  ['1. 见（B）\nA.条例\nB.《章程》\n#', '第一章第三条', { options: ['条例', '《章程》第一章第三条'] }],
  [`${choice}答案：A\n解析：见《章程》\n#`, '第一章第三条', { explanation: '见《章程》第一章第三条' }],
  ['1. 有哪两章？\n答案：第一章 党员\n#', '第二章 组织', { key: '第一章 党员\n第二章 组织' }],
  [`1. ${long}\n#\n对吗？\n答案：对`, '某县委组织部 编印', { stem: `${long}对吗？` }],
  [`1. ${long}\n#\n对吗？\n答案：对`, '学习园地', {}],
  ['1. 哪个？\n#\nA.甲 B.乙\n答案：A', '2026/12/31 10:20', { stem: '哪个？' }],
  [`1. 怎么做？\n答案：${long}\n#`, '党史部分', {}],
  [`${choice}答案：A\n解析：见条例。\n#`, '内部资料，请勿外传。', { explanation: '见条例。' }],
  ['1. 按____交。\n答案：月    #', '第3页', { key: '月' }],
  [`${choice}答案：AB\n#`, 'CD', { key: 'ABCD' }],
  ['1. 富含维生素\n#\nA.甲\nB.乙\n答案：A', 'A、维生素C的是', { stem: '富含维生素A、维生素C的是', options: ['甲', '乙'] }],
])('the row for %j quotes the doubtful text %s', (text, line, expected) => {
  expect(read(text.replace('#', line) + last)).toMatchObject([{ ...expected, problems: quoting(line) }, { topic: '' }])
})

test.each([
  ['1. 按____交。\n答案：月 -----', '月'],
  ['1. 见____。\n答案： 第3页', '第3页'],
  [`${choice}答案：A、B、\nC、D`, 'A、B、C、D'],
  [`1. 怎么做？\n答案：${long}\n到高处。`, `${long}到高处。`],
])('%j has the key %s and no warning', (text, key) => {
  expect(read(text)).toMatchObject([{ key, problems: [] }])
})

test('a sentence between an explanation and an unnumbered stem is quoted in both rows', () => {
  const problems = quoting('某支部有八人。')
  expect(read('甲\n答案：对\n解析：见条例。\n某支部有八人。\n应设支委会吗？\n答案：对')).toMatchObject([{ problems }, { problems }])
})

test('wrapped options get no warning in a text that is wrapped throughout', () => {
  expect(read(`1. 题\nA.${long}\n到安全地带\nB.乙\n答案：A\n`.repeat(10)).flatMap(({ problems }) => problems)).toEqual([])
})

test('a chapter heading after an unfinished explanation is quoted', () => {
  expect(read(`${choice}答案：A\n解析：见党章\n第一章 党员${last}`)[0]?.problems).toMatchObject(quoting('第一章 党员'))
})

test.each([
  ['二、森林防火', '二、森林防火'],
  ['（二）防汛知识', '（二）防汛知识'],
  ['【防汛知识】', '防汛知识'],
  ['==== 第四章 消防 ====', '第四章 消防'],
  ['第三章 权利、义务，以及纪律', '第三章 权利、义务，以及纪律'],
  ['【章节测验】', '第一章 党建'],
  ['【内部资料】', '第一章 党建'],
])('after the line %s the topic is %s', (line, topic) => {
  expect(read(`第一章 党建\n${choice}答案：A\n${line}${last}`)).toMatchObject([{ problems: [] }, { topic }])
})

test('a Word heading ends an explanation and becomes the topic', async () => {
  const children = `${choice}答案：A\n解析：${long}\n防汛${last}`
    .split('\n')
    .map((text) => new Paragraph(text === '防汛' ? { text, heading: 'Heading1' } : text))
  const file = await Packer.toBuffer(new Document({ sections: [{ children }] }))
  expect(await check(file, 'a.docx')).toMatchObject({ rows: [{ explanation: long }, { topic: '防汛' }], problems: [] })
})

test('a table row with only a heading becomes the topic', async () => {
  expect((await check('题干,选项,答案\n第二章 防汛,,\n题,甲|乙,A', 'a.csv')).rows).toMatchObject([{ topic: '第二章 防汛' }])
})

test('identical options get a warning', async () => {
  expect((await check('题干,选项,答案\n题,每月|每年|每月,A', 'a.csv')).problems).toMatchObject(quoting('每月'))
})

test('blanks typed as spaces get one key each', async () => {
  expect(await check('填空题\n1.三餐是    、    、    。\n答案：早餐、午餐、晚餐\n2.一周有几天？\n答案：七')).toMatchObject({
    rows: [{ key: ['早餐', '午餐', '晚餐'] }, { key: ['七'] }],
    problems: [],
  })
})

test.each([
  ['填空题\n1.      负责值班。\n答案：村委', '未找到填空的位置'],
  ['填空题\n1.      和    负责值班。\n答案：村委、民兵', '空格'],
  ['填空题\n1.可    参加培训，领取（    ）补贴。\n答案：免费；培训', '空格'],
  ['值班由( )负责.\n村委会\n汛期从( )开始\n五月\n值班不得离岗.( )\n正确', '两道题连在一起'],
  ['填空题\n1.值班不得离岗。（ ）\n答案：对', '判断题'],
  ['1、应当（B）。\nA、等待 B、立即\n报告 2、值班（A）小时。\nA、24 B、8', '“报告”未计入'],
  ['1、应当（B）。\nA、等待 B、立即\n报告2、值班（A）小时。\nA、24 B、8', '两道题连在一起'],
  ['1、值班不得离岗。 2、值班可以饮酒。\n答案：错', '另一道题'],
  ['1、采用（B）。\nA、甲 B、乙 C、 D、', '另一个选项'],
  ['1、采用（B）。\nA、甲 B、乙 C、 D', '另一个选项'],
  ['1、采用（B）。\nA、ls B、cd\nC、rm Dmv', '另一个选项'],
  [`1.${'甲,哪个物品易燃？\n'.repeat(20)}值班不得离岗。（对）`, '题干有21行'],
])('the likely misreading of %j is reported', async (text, message) => {
  expect(JSON.stringify((await check(text)).problems)).toContain(message)
})

test('both marks after a number are removed', () => {
  expect(read('12.、值班不得离岗。\n答案：对')).toMatchObject([{ number: 12, stem: '值班不得离岗。' }])
})
