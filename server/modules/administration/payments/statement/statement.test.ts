/** Bank statements of a branch whose members each owe 10 元 a month since April 2026. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { bookStatement, correctStatement, matchStatement } from '#contract/administration/payments'
import { getAccount } from '#contract/membership/dues'
import type { ReturnsOf } from '#contract/operation'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { hashOf, type Node, setClock, sql, uuidFromHash } from '#platform'
import { addDuesEntry, appointDuesClerks, assessDues, collectDues } from '../../../../test/drivers/dues.ts'
import { buildWorkbook, type Rows } from '../../../../test/fixtures/workbook.ts'

const names = ['李春花', '王伟', '王伟', '赵小明', '周红', '阿依·古丽']
let testApp: TestApp
let branch: Node
let clerk: Person
let ids: string[]

beforeAll(async () => {
  setClock(new Date('2026-06-10T09:00+08:00'))
  testApp = await createTestApp()
  branch = testApp.node('甲村党支部')
  clerk = await testApp.signIn('BRANCH_SECRETARY', branch)
  ids = await testApp.addMembers(branch, names.length)
  await appointDuesClerks(clerk, branch)
  for (const [n, id] of ids.entries()) {
    await testApp.inside((ctx) => ctx.query(sql`update members.member set name = ${names[n]} where id = ${id}`))
    await assessDues(clerk, branch, id, { fen: 200_000, from: '2026-04' })
  }
})
afterAll(() => testApp.close())

type Statement = ReturnsOf<typeof matchStatement>
const params = () => ({ organisationId: branch.id })
const match = (file: string | Buffer) => clerk.call(matchStatement, { params: params(), body: Buffer.from(file) })
const csv = (...rows: string[]) => ['交易日期,对方户名,收入金额,附言', ...rows].join('\n')
const verdicts = ({ lines }: Statement) => lines.map(({ state, matches }) => `${state} ${matches.map(({ until }) => until).join()}`.trim())
const book = ({ lines }: Statement) =>
  clerk.call(bookStatement, {
    params: params(),
    body: {
      items: lines.flatMap(({ id, on, fen, time, referenceHash, matches: [first] }) =>
        first ? { id, on, fen, time, referenceHash, ...first } : [],
      ),
    },
  })

test('a member’s transfers pay consecutive months, are booked once, and can be booked again after a reversal', async () => {
  const file = csv('2026-06-05,李春花,20.00,党费', '2026-04-05,李春花,10.00,党费')
  const statement = await match(file)
  expect(verdicts(statement)).toEqual(['MATCHED 2026-04', 'MATCHED 2026-06'])
  expect((await book(statement)).booked).toHaveLength(2)
  expect(await book(statement)).toMatchObject({ booked: [], passedOver: [{}, {}] })
  expect(verdicts(await match(file))).toEqual(['BOOKED', 'BOOKED'])
  const { paidUntil, entries } = await clerk.call(getAccount, { params: { ...params(), memberId: ids[0] ?? '' } })
  expect([paidUntil, entries.map(({ on, fen, way }) => `${on} ${fen} ${way}`)]).toEqual([
    '2026-06',
    ['2026-06-05 2000 TRANSFER', '2026-04-05 1000 TRANSFER'],
  ])
  await addDuesEntry(clerk, branch, { kind: 'REVERSAL', entryId: entries[0]?.id ?? '', note: '记错' })
  expect(verdicts(await match(file))).toEqual(['BOOKED', 'MATCHED 2026-06'])
})

test('namesakes, masked names, other amounts, strangers and payments recorded by hand are left to the clerk', async () => {
  await collectDues(clerk, branch, [ids[4] ?? ''], { until: '2026-04', way: 'TRANSFER' })
  const statement = await match(
    csv('2026-06-01,王伟,10', '2026-06-02,*小明,10', '2026-06-03,赵小明,12.5', '2026-06-04,孙某,10,赵小明党费', '2026-06-05,周红,10'),
  )
  expect(verdicts(statement)).toEqual(['TO_CONFIRM 2026-04,2026-04', 'TO_CONFIRM 2026-04', 'UNMATCHED', 'UNMATCHED', 'TO_CONFIRM 2026-05'])
  expect(statement.lines.map(({ why }) => why?.zh)).toEqual(
    ['同名', '不完整', '应交10.00元', '附言提到赵小明', '已登记'].map((text) => expect.stringContaining(text)),
  )
})

test('a line that the dues rules refuse does not stop the others', async () => {
  const { lines } = await match(csv('2026-06-01,赵小明,10', '2026-06-02,王伟,10'))
  const result = await book({ lines: [lines[0], { ...lines[1], on: '2026-07-01' }] } as Statement)
  expect(result).toMatchObject({ booked: [expect.any(String)], passedOver: [{ why: { zh: expect.stringContaining('日期') } }] })
})

test('a later transfer pays the earlier month if the first one is left out, and its masked copy is not booked again', async () => {
  const statement = await match(csv('2026-06-01,周红,10', '2026-06-02,周红,10'))
  expect(verdicts(statement)).toEqual(['TO_CONFIRM 2026-05', 'TO_CONFIRM 2026-05'])
  const [, second] = statement.lines
  const later = { ...second, matches: [{ memberId: ids[4], until: '2026-06' }] }
  expect((await book({ lines: [later] } as Statement)).booked).toHaveLength(1)
  expect((await clerk.call(getAccount, { params: { ...params(), memberId: ids[4] ?? '' } })).paidUntil).toBe('2026-05')
  expect((await match(csv('2026-06-01,*小明,10'))).lines[0]?.why?.zh).toContain('已登记')
})

test.each([
  ['a payment for another member', csv('2026-06-03,阿依·古丽,10,代周红交党费'), 'TO_CONFIRM', '代交'],
  ['a payment for another month', csv('2026-06-03,阿依·古丽,10,补交2025年3月党费'), 'TO_CONFIRM', '2026年4月'],
  ['a purchase under 注释', '交易日期,对方户名,收入,注释\n20260603,阿依·古丽,10,买鸡蛋', 'TO_CONFIRM', '不是按月'],
  ['a donation', csv('2026-06-03,阿依·古丽,10,抗震捐款'), 'TO_CONFIRM', '不是按月'],
  ['a reversed credit', csv('2026-06-03,阿依·古丽,10', '2026-06-03,阿依·古丽,-10'), 'TO_CONFIRM', '冲正'],
  ['the reversal of a debit', csv('2026-06-03,阿依·古丽,10,冲正'), 'TO_CONFIRM', '冲正'],
  ['a direction in codes', '交易日期,借贷标志,交易金额,对方户名\n20260603,1,10,阿依·古丽', 'TO_CONFIRM', '收支方向'],
  ['no direction', '交易日期,交易金额,对方户名\n20260603,10,阿依·古丽', 'TO_CONFIRM', '收支方向'],
  ['a year paid ahead', csv('2026-06-03,阿依·古丽,120'), 'UNMATCHED', '预交至2026年8月'],
  ['a future date', csv('2026-07-01,阿依·古丽,10'), 'UNMATCHED', '最近3个月'],
  ['an old date', csv('2026-01-01,阿依·古丽,10'), 'UNMATCHED', '最近3个月'],
])('%s is not selected for booking', async (_name, file, state, why) => {
  expect((await match(file)).lines).toMatchObject([{ state, why: { zh: expect.stringContaining(why) } }])
})

test.each([
  ['收入/支出', '收入', '支出'],
  ['交易类型', '收入', '支出'],
  ['交易方向', '转入', '转出'],
  ['借贷状态', '贷 Cr', '借 Dr'],
  ['存取标志', '存', '取'],
  ['摘要', '转账存入', '转账支取'],
])('the column %s tells money in from money out', async (header, credit, debit) => {
  const file = `交易日期,${header},交易金额,对方户名\n20260603,${credit},10,阿依·古丽\n20260604,${debit},10,某公司`
  expect(await match(file)).toMatchObject({ lines: [{ line: 2, state: 'MATCHED' }], debits: 1 })
})

test.each([
  ['TO_CONFIRM', ['还你饭钱', '4月水费', '转账备注:医保', '两人党费', '党费x2', '订党报', '还银行', 'lunch']],
  [
    'MATCHED',
    ['转账备注:微信转账', '收款方备注:二维码收款', '他行汇入', '阿依•古丽补交２０２６年4-6月份党费', '甲村党支部第二季度党费30元'],
  ],
])('a transfer is %s with the memos %j', async (state, memos) => {
  for (const memo of memos) expect((await match(csv(`2026-06-03,阿依·古丽,30,${memo}`))).lines, memo).toMatchObject([{ state }])
})

test('failed transactions, other currencies, decimal commas and missing amounts are left out with the reason', async () => {
  const rows = ['10,交易失败,人民币', '10,成功,美元', '"1,00",成功,CNY', '-,成功,CNY'].map((row) => `20260603,周红,${row}`)
  const { lines, skipped } = await match(['交易日期,对方户名,收入金额,交易状态,币种', ...rows].join('\n'))
  expect([lines, skipped.map(({ why }) => why.zh.slice(0, 2))]).toEqual([[], ['交易', '币种', '金额', '金额']])
})

const workbook = (rows: Rows) => buildWorkbook({ 说明: [['本明细仅供参考']], 明细: rows })

test.each([
  [
    'debit and credit columns, with a title and totals',
    () =>
      '账户明细\n账号：,2502\n交易时间,借方发生额(元),贷方发生额(元),对方户名,摘要\n2026/6/3 10:20:11,,10.00,阿依·古丽,转账\n2026/6/4 09:00:00,"1,200.00",,某公司,货款\n合计,"1,200.00",10.00,,',
  ],
  [
    'one amount with a direction',
    () => '记账日期\t借贷标志\t交易金额\t对方账户名称\n20260603\t贷\t¥10.00\t阿依 · 古丽\n20260604\t借\t¥5.00\t某公司',
  ],
  [
    'amounts in the transaction’s and the account’s currency',
    () =>
      '交易日期,交易金额(收入),交易金额(支出),记账金额(收入),记账金额(支出),对方户名\n2026-06-03,-,-,10.00,,阿依·古丽\n2026-06-04,-,-,,5.00,某公司',
  ],
  [
    'the account number beside the name',
    () => '交易日期,交易金额,对方账号与户名\n2026060318:22:01,10,6217***123/阿依·古丽\n20260604,-5,某公司 66666666',
  ],
  [
    'the time in a column before the day',
    () => '交易时间,交易日,借方金额,贷方金额,收(付)方名称\n10:20:11,20260603,,10,阿依·古丽\n09:00:00,20260604,5,,某公司',
  ],
  [
    'an HTML table with entities',
    () =>
      '<html><table><tr><td>日期</td><td>金额</td><td>付款人</td></tr><tr><td>20260603</td><td>10</td><td>阿依&middot;古丽&nbsp;</td></tr><tr><td>20260604</td><td>-5</td><td>某公司</td></tr></table></html>',
  ],
  [
    'a signed amount, in UTF-16',
    () => Buffer.from('\uFEFF日期,金额,付款人\r\n2026年6月3日,+10,阿依•古丽\r\n2026年6月4日,-5,某公司', 'utf16le'),
  ],
  [
    'a workbook with dates and numbers',
    () =>
      workbook([
        ['交易日期', '对方户名', '收入', '支出'],
        [new Date('2026-06-03'), '阿依·古丽', 10],
        [new Date('2026-06-04'), '某公司', null, 5],
      ]),
  ],
])('%s gives the same line as a plain file', async (_name, file) => {
  const [{ id }] = (await match(csv('2026-06-03,阿依·古丽,10'))).lines as [Statement['lines'][number]]
  expect(await match(await file())).toMatchObject({ lines: [{ id, fen: 1000, state: 'MATCHED' }], debits: 1, skipped: [] })
})

test('an unreadable row is named, and a missing column or too many lines refuse the file', async () => {
  expect((await match(csv('6月3日,周红,10', '2026-06-03,周红,十元'))).skipped.map(({ line }) => line)).toEqual([2, 3])
  await expect(match('交易日期,收入金额\n2026-06-03,10')).rejects.toThrow('未找到“对方户名”列')
  await expect(match(csv(...Array.from({ length: 2001 }, () => '2026-06-03,周红,10')))).rejects.toThrow('超过 2000 笔')
})

test('a corrected row gives the same line as a corrected file', async () => {
  const file = csv('6月3日,阿依·古丽,10')
  expect((await match(file)).skipped).toMatchObject([{ sheet: '', text: '6月3日 阿依·古丽 10', draft: { payer: '阿依·古丽', fen: 1000 } }])
  const corrections = [{ sheet: '', line: 2, on: '2026-06-03', payer: '阿依·古丽', fen: 1000 }]
  const body = { file: Buffer.from(file).toString('base64'), corrections }
  expect(await clerk.call(correctStatement, { params: params(), body })).toEqual(await match(csv('2026-06-03,阿依·古丽,10')))
})

test('only the branch’s clerk may read or book a statement', async () => {
  const recorder = await testApp.signIn('RECORDER', branch)
  expect((await recorder.refusal(matchStatement, { params: params(), body: Buffer.from(csv()) })).code).toBe('NOT_THE_CLERK')
})

const wechatHeader = '交易时间,交易类型,交易对方,收/支,金额(元),当前状态,交易单号'
const wechat = (...rows: string[]) => [wechatHeader, ...rows].join('\n')
const states = ({ lines }: Statement) => lines.map(({ state }) => state)

test('a transfer on two sheets with the same time and reference is offered once', async () => {
  const row = [new Date('2026-06-03T09:30:15Z'), '转账', '阿依·古丽', '收入', 10, '已收钱', '10005001']
  const rows = [wechatHeader.split(','), row]
  expect(await match(await buildWorkbook({ 六月: rows, 二季度: rows }))).toMatchObject({
    lines: [{ sheet: '六月', fen: 1000, time: '09:30:15', state: 'MATCHED' }],
    skipped: [{ sheet: '二季度', line: 2, why: { zh: expect.stringContaining('“六月”第 2 行') } }],
  })
})

test.each([
  ['balances', ['余额'], [[110], [120]]],
  ['nothing to tell equal transfers apart', [], [[], []]],
])('a copied sheet with %s keeps both equal transfers and preselects no copy', async (_name, header, cells) => {
  const rows = [
    ['交易日期', '对方户名', '存入金额', '取出金额', ...header],
    ...cells.map((rest) => ['20260603', '阿依·古丽', 10, '', ...rest]),
  ]
  const { lines } = await match(await buildWorkbook({ 明细: rows, 副本: rows }))
  const statesOn = (name: string) => lines.filter(({ sheet }) => sheet === name).map(({ state }) => state)
  expect([statesOn('明细'), statesOn('副本')]).toEqual([
    ['MATCHED', 'MATCHED'],
    ['TO_CONFIRM', 'TO_CONFIRM'],
  ])
  const flagged = lines.filter(({ why }) => why?.zh.includes('工作表“明细”'))
  expect(flagged.map(({ sheet }) => sheet)).toEqual(['副本', '副本'])
})

test('a refunded transfer and a withdrawal in a WeChat bill are left out', async () => {
  const file = wechat(
    '2026-06-03 09:00:00,转账,周红,收入,¥10.00,已全额退款,10005001',
    '2026-06-03 10:00:00,零钱提现,某银行,/,¥50.00,提现已到账,10005002',
  )
  expect(await match(file)).toMatchObject({ lines: [], skipped: [{ line: 2 }, { line: 3 }] })
})

test.each([
  ['the column 取出金额', '交易日期,对方户名,存入金额,取出金额'],
  ['a header of two rows', '交易日期,对方户名,发生额,\n,,贷方,借方'],
])('%s separates money in from money out', async (_name, header) => {
  expect(await match(`${header}\n20260603,阿依·古丽,10,\n20260604,某公司,,5`)).toMatchObject({
    lines: [{ state: 'MATCHED' }],
    debits: 1,
    skipped: [],
  })
})

test('equal transfers in separate files are told apart by their time, in whatever order they come again', async () => {
  const [morning, evening] = ['2026-06-07 09:00:00,转账,阿依·古丽,收入,10,已收钱', '2026-06-07 19:00:00,转账,阿依·古丽,收入,10,已收钱']
  await book(await match(wechat(morning)))
  expect(states(await match(wechat(evening, morning)))).toEqual(['MATCHED', 'BOOKED'])
  const second = await match(wechat(evening))
  expect(states(second)).toEqual(['TO_CONFIRM'])
  expect((await book(second)).booked).toHaveLength(1)
  expect(states(await match(wechat(evening)))).toEqual(['BOOKED'])
  expect(states(await match(csv('2026-06-07,阿依·古丽,10', '2026-06-07,阿依·古丽,10')))).toEqual(['BOOKED', 'BOOKED'])
  expect((await match(wechat(evening.replace('已收钱', '已全额退款')))).notices[0]?.message.zh).toContain('冲销')
  expect((await match(wechat(evening.replace('已收钱', '已退款(¥4.00)')))).lines[0]?.why?.zh).toContain('冲销')
})

test('a transfer that an earlier release booked keeps its id when the row before it is left out', async () => {
  const idAt = (position: number) => uuidFromHash(hashOf([branch.id, '2026-06-08', '赵小明', 1000, position]))
  const bookAt = (position: number, until: string) =>
    book({ lines: [{ id: idAt(position), on: '2026-06-08', fen: 1000, matches: [{ memberId: ids[3], until }] }] } as Statement)
  const row = '2026-06-08 10:00:00,转账,赵小明,收入,10,已收钱,10005002'
  await bookAt(1, '2026-05')
  for (const before of ['2026-06-08 09:00:00,转账,赵小明,收入,10,已全额退款,10005001', row])
    expect((await match(wechat(before, row))).lines).toMatchObject([{ id: idAt(1), state: 'BOOKED', why: null }])
  await bookAt(0, '2026-06')
  expect((await match(wechat(row, row))).lines[0]?.why?.zh).toContain('冲销')
})
