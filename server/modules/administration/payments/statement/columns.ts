/** Recognises the header of a statement. Every bank and payment service names its columns differently. */
import { compact, headerAround, HeadingMatcher, headingsOf, parseAmount, type Row, type Sheet } from '#modules/administration/imports'

/** Joins one alternative of each part: `spell('交易|', '日期')` gives 交易日期 and 日期. */
const spell = (...parts: string[]): string[] =>
  parts.reduce((names, part) => names.flatMap((name) => part.split('|').map((word) => name + word)), [''])

const units = '|/元|/万元|/分'

/**
 * For each column, groups of names in order of preference. Within a group, the leftmost column wins.
 * The ids of booked transfers depend on this order, so put new names of the date, payer and amounts in their last group.
 */
const headings = {
  date: [
    spell('交易|入账|到账', '日|日期'),
    spell('记账|会计|账务|', '日期'),
    spell('交易|入账|到账', '时间'),
    [
      ...spell('记账|发生|交易创建|创建|付款|支付|收款|转账|缴费|交费|入帐|记帐', '日|日期|时间'),
      ...spell('时间|交易日期时间|date|transaction date'),
    ],
  ],
  time: [spell('交易时间|交易时刻'), spell('入账时间|到账时间|记账时间|时间|time')],
  payer: [
    spell(
      '对方|对手|交易对手|交易对方|付款|付款人|付款方|付方|汇款人|收/付方|收付方|收(付)方',
      '户名|名称|姓名|单位|单位名称|账户名|账户名称',
    ),
    spell('付款人|汇款人|交易对方|对手信息|对方账号与户名|对方账号及户名|对方账号/户名|姓名'),
    spell('对方|对方信息|对方帐户名称|对方账号名称|对方户名/账号|交易对手|付款方|缴款人|交款人|缴费人|payer|counterparty'),
    spell('对手方|交易对手方', '|户名|名称|姓名|账户名|账户名称'),
    ['户名'],
  ],
  credit: [
    spell('贷方|收入|转入|存入|入账', '|发生额|金额', units),
    ['记账金额(收入)', '记账金额收入'],
    spell('交易金额(收入)|交易金额收入|金额(收入)|发生额(贷方)|收款金额|汇入金额|贷|credit|credit amount'),
  ],
  debit: [
    spell('借方|支出|转出|支取|取出', '|发生额|金额', units),
    ['记账金额(支出)', '记账金额支出'],
    spell('交易金额(支出)|交易金额支出|金额(支出)|发生额(借方)|取款金额|汇出金额|付出金额|借|debit|debit amount'),
  ],
  amount: [
    spell('交易|', '金额|发生额', units),
    [...spell('发生|记账|转账|收支|收/支|收入/支出|缴费|交费', '金额'), 'amount', 'transaction amount'],
  ],
  direction: [
    spell('借贷|借/贷|收支|收/支|收付|存取|收入/支出|支出/收入|收/支/其他', '|标志|标识|标记|方向|类型|状态'),
    spell('交易方向|资金方向|方向|出账/入账|direction|in/out|income/expense'),
  ],
  kind: [spell('交易|业务', '类型|名称|种类'), spell('交易|', '摘要'), spell('交易分类|账务类型|类型|transaction type')],
  status: [[...spell('交易|处理|当前|支付|订单|资金|收款|退款|', '状态|结果'), 'status']],
  reversal: [spell('冲正|冲账|抹账', '标志|标识|标记')],
  refund: [spell('成功退款|退款|退款金额|已退款金额')],
  currency: [spell('记账|', '币种|币别|货币'), spell('交易币种|交易货币|货币种类|currency')],
  balance: [[...spell('|账户|帐户|本次|联机|当前|交易后', '余额', units), 'balance']],
  reference: [spell('交易|账务|银行|', '流水号'), spell('交易单号|交易订单号|交易号|支付宝交易号|微信订单号|日志号|交易参考号|reference')],
  memo: [
    [
      ...spell('交易|客户|交易地点/|转账|付款方|汇款|款项|', '附言|用途|摘要|备注|留言|说明|事由'),
      ...spell('商品|商品说明|商品名称|交易详情|注释|附注|memo'),
    ],
  ],
}
type Field = keyof typeof headings

const matcher = new HeadingMatcher(
  Object.entries(headings).flatMap(([field, groups]) =>
    groups.map((synonyms, rank) => ({ key: `${field}.${rank}`, heading: { zh: synonyms[0] ?? '', en: synonyms[0] ?? '' }, synonyms })),
  ),
)

/** Further status columns. Unlike under `headings.status`, a failed row counts in the ids of booked transfers. */
const outcomeHeading = /^([入到记转][账帐]|[汇付收]款|[清结]算|[缴交]费|业务|交易|执行)(状态|结果|情况)|^(交易)?是否已?(成功|[入到][账帐])/

/** Column indexes; -1 for a missing column. */
export type Columns = Record<Field | 'payee', number> & { memos: number[]; statuses: number[]; outcomes: number[] }

export interface StatementHeader {
  lastLine: number
  /** The heading of each column. */
  names: string[]
  columns: Columns
}

/** Returns the keys that a column matches best. @param parts its heading, from the top row down */
function matchColumn(parts: readonly string[]): string[] {
  const [first = '', last = ''] = [parts[0], parts.at(-1)]
  if (parts.length > 1 && /^(本方|我方|收款[人方])/.test(first)) return []
  if (/^(账户)?余额/.test(first)) return ['balance.0']
  const names = [
    parts.join('').replace(/信息(?=.)/, ''),
    last,
    // The lower row may hold a unit or a translation, and so may the cell itself.
    /^[(a-z]|^([万千]?元|分)$/i.test(last) ? first : '',
    /^\p{Script=Han}+(?=\/?[a-z])/iu.exec(last)?.[0] ?? '',
  ]
  const matches = names.map((name) => matcher.match(name)).find((found) => found.length > 0) ?? []
  // 记账金额(收入) is one name. It must not also count as 收入, which is preferred.
  const best = matches.toSorted((a, b) => a.rank - b.rank)
  return (/\((收入|支出)\)/.test(last) ? best.slice(0, 1) : best).map(({ key }) => key)
}

function findColumns(parts: readonly string[][]): Columns {
  const keys = parts.map(matchColumn)
  const list = (field: Field) =>
    headings[field].flatMap((_, rank) => keys.flatMap((own, column) => (own.includes(`${field}.${rank}`) ? [column] : [])))
  const columns = Object.fromEntries(Object.keys(headings).map((field) => [field, list(field as Field)[0] ?? -1])) as Record<Field, number>
  // Alipay's statement for businesses writes the name into the column of the account.
  if (columns.payer < 0 && parts.some(([name]) => name === '账务流水号')) columns.payer = parts.findIndex(([name]) => name === '对方账号')
  const payees = parts.map((own) => /^收(?:款?[人方]|款(?=[账帐户单]))(?!备注)(.*)/.exec(own.join(''))?.[1])
  const named = payees.findIndex((rest) => rest !== undefined && !/[号行]/.test(rest))
  const payee = named >= 0 ? named : payees.findIndex((rest) => rest !== undefined)
  const outcomes = parts.flatMap((own, column) => (keys[column]?.length === 0 && outcomeHeading.test(own.join('')) ? [column] : []))
  return { ...columns, payee, memos: list('memo'), statuses: list('status'), outcomes }
}

const isHeadingRow = (row: Row | undefined, minKnown: number): row is Row =>
  row !== undefined &&
  !row.cells.some((cell) => /^[-+¥￥'`]{0,2}\d[\d.,:/ -]*$|^\d{4}/.test(cell)) &&
  row.cells.filter((cell) => cell !== '' && matchColumn([compact(cell)]).length > 0).length >= minKnown

/** Detects a row of units or translations, and the headings below a group such as 对方 or 发生额. */
function continuesHeader(upper: Row, lower: Row | undefined): lower is Row {
  if (lower?.cells.every((cell) => /^(\(?([万千]?元|分)\)?|[a-z/().]*)$/i.test(compact(cell)))) return true
  if (!isHeadingRow(lower, 2)) return false
  return upper.cells.some(
    (cell, column) => (cell !== '' && !lower.cells[column]) || (/^(对方|对手|收入|贷方)/.test(cell) && !upper.cells[column + 1]),
  )
}

/**
 * Reads the header that starts in the first row, if there is one. It may lack required columns.
 * @param part three rows of a sheet, with the merges that start in them
 */
export function readHeader(part: Sheet): StatementHeader | undefined {
  const [first, second] = part.rows
  if (!isHeadingRow(first, 1) || first.cells.filter(Boolean).length < 2 || first.cells.some((cell) => /^[^(（]*[:：]/.test(cell)))
    return undefined
  const lastLine = Math.max(headerAround(part, matcher, 0).lastLine, continuesHeader(first, second) ? second.line : 0)
  const width = Math.max(...part.rows.map(({ line, cells }) => (line <= lastLine ? cells.length : 0)))
  const parts = headingsOf(part, { firstLine: first.line, lastLine }, width).map((texts) =>
    texts.map((text) => compact(text.slice(0, 100))),
  )
  // CSV has no merges: a group's heading stands only above its first column.
  for (const [column, own] of parts.entries()) {
    const [group, child] = parts[column - 1] ?? []
    if (!first.cells[column] && own.length === 1 && group !== undefined && child !== undefined) own.unshift(group)
  }
  const columns = findColumns(parts)
  // 收支 heads the direction in most files, but the signed amount at 招商银行.
  const mayBeAmount = columns.credit < 0 && columns.amount < 0 && /^[收入支出/]+(\(|$)/.test(parts[columns.direction]?.join('') ?? '')
  if (mayBeAmount && part.rows.some(({ cells }) => parseAmount(cells[columns.direction] ?? '') !== undefined))
    [columns.amount, columns.direction] = [columns.direction, -1]
  return columns.date >= 0 || listMissing(columns).length === 1 ? { lastLine, names: parts.map((own) => own.join('')), columns } : undefined
}

/** The names of the required columns that are missing. */
export const listMissing = ({ date, payer, credit, amount }: Columns = findColumns([])): string[] =>
  [date < 0 && '交易日期', payer < 0 && '对方户名', credit < 0 && amount < 0 && '收入金额'].filter((name) => name !== false)
