/** Why a row of a statement is left out, or needs the clerk's confirmation. */
import type { LocalizedText } from '#platform'
import { formatFenAsYuan } from '#rules'

export const reasons = {
  date: { zh: '交易日期无法识别，应形如 2026-03-05。', en: 'The date cannot be read. Write it like 2026-03-05.' },
  amount: { zh: '金额无法识别，应形如 30.00。', en: 'The amount cannot be read. Write it like 30.00.' },
  failed: { zh: '交易未成功，不导入。', en: 'The transaction did not succeed, and is left out.' },
  currency: { zh: '币种不是人民币，不导入。', en: 'The currency is not renminbi, so the row is left out.' },
  refunded: { zh: '已全额退款，不导入。', en: 'It was refunded in full, and is left out.' },
  neutral: { zh: '提现、充值等不计收支的交易，不导入。', en: 'Withdrawals, top-ups and other neutral transactions are left out.' },
  interest: { zh: '利息不是党员交纳的党费，不导入。', en: 'Interest is not a member’s dues, and is left out.' },
  direction: { zh: '文件未标明收支方向，请确认这是一笔收入。', en: 'The file does not say that this money came in. Check it.' },
  journal: {
    zh: '该表疑似日记账，借贷方向与银行流水相反，收入和支出可能读反。请上传银行流水，或把日记账的“借方”改为“收入”、“贷方”改为“支出”。',
    en: 'This looks like a cash book, so money in and out may be swapped. Upload the bank’s statement, or rename the book’s 借方 to 收入 and 贷方 to 支出.',
  },
  bothSides: { zh: '该行同时有收入和支出金额，请核实。', en: 'The row has both an incoming and an outgoing amount. Check it.' },
  reversal: { zh: '该笔交易可能已冲正或退回，请核实。', en: 'This transaction may have been reversed or returned. Check it.' },
  sentBack: {
    zh: '此后有一笔支出转给同一人，可能已退回，请核实。',
    en: 'Money later went out to the same person. Check whether this was returned.',
  },
  hidden: { zh: '该行或所在工作表已隐藏，请确认是否入账。', en: 'The row or its sheet is hidden. Confirm that it should be booked.' },
  shifted: {
    zh: '该行的列数多于表头或引号不成对，内容可能错位，请核对金额。',
    en: 'The row has too many cells or an unmatched quotation mark, so its cells may have shifted. Check the amount.',
  },
  annotated: { zh: '该行有删除线或批注，请对照原文件核实。', en: 'The row is struck out or has a comment. Check it in the file.' },
  merged: {
    zh: '金额与上一行是同一个合并单元格，请确认不是同一笔。',
    en: 'The amount is merged with the row above. Check that it is another payment.',
  },
  balance: { zh: '金额与余额的变动不符，请核实。', en: 'The amount differs from the change of the balance. Check it.' },
  overbooked: {
    zh: '该笔已退款或重复入账，已登记的金额多于实收，请核实后冲销。',
    en: 'More was booked than received, because of a refund or a duplicate. Check and reverse the entry.',
  },
} satisfies Record<string, LocalizedText>

/** For a status that is known neither as a success nor as a failure. */
export const unknownStatus = (status: string): LocalizedText => ({
  zh: `交易状态为“${status}”，请确认款项已到账。`,
  en: `The status is "${status}". Check that the money arrived.`,
})

/** For words outside the known columns that may change what a transfer means. @param column its letter and heading */
export const unknownText = (column: string, text: string): LocalizedText => ({
  zh: `${column} 列写有“${text}”，请确认是党费且已到账。`,
  en: `Column ${column} says "${text}". Check that these are dues and that the money arrived.`,
})

/** Quotes a row that seems to continue a transfer. */
export const continued = (line: number, text: string): LocalizedText => ({
  zh: `第 ${line} 行的“${text}”可能是本笔的续行，请核实交纳人和用途。`,
  en: `"${text}" in row ${line} may belong to this transfer. Check the payer and the purpose.`,
})

/** @param paid the months that the transfer would pay */
export const otherMonths = (paid: LocalizedText): LocalizedText => ({
  zh: `附言中的月份与将要登记的${paid.zh}不符，请核实。`,
  en: `This would pay ${paid.en}, but the memo names another period. Check it.`,
})

/** @param fen the refunded part */
export const partlyRefunded = (fen: number): LocalizedText => ({
  zh: `已退款${formatFenAsYuan(fen)}元，所列为扣除退款后的金额，请核实。`,
  en: `${formatFenAsYuan(fen)} yuan was refunded and is deducted here. Check it.`,
})

/** Names the row that another row repeats. @param sheet '' for a text file */
export function repeats(sheet: string, line: number, isSure: boolean): LocalizedText {
  const [zh, en] = [`${sheet && `工作表“${sheet}”`}第 ${line} 行`, `row ${line}${sheet && ` of sheet "${sheet}"`}`]
  return isSure
    ? { zh: `与${zh}是同一笔交易，不重复导入。`, en: `This is the same transaction as ${en}, and is left out.` }
    : { zh: `可能与${zh}重复，请确认不是同一笔。`, en: `This may repeat ${en}. Check that it is another payment.` }
}
