/** Decides whether a transfer's memo fits monthly dues. Other purposes cannot be listed, so every word must be known. */

const duesWords = '党费 党员 党支部 支部 同志 本人 交 缴 交纳 缴纳 上交 上缴 补 预 收 的 共 合计 元 party dues'
const periodWords = '年 年度 月 月份 个月 日 季 季度 半年 全年 今年 去年 本 当 上 下 第 至 到 和 及 一 二 两 三 四 五 六 七 八 九 十'

/** What banks and wallets write by themselves. */
const boilerplate = [
  '转账 转帐 转存 转入 转款 汇款 汇入 汇兑 电汇 存入 存款 续存 现存 现金 入账 来账 收入 收款 收钱 收到 付款 支付 交易 业务 贷记 transfer',
  '跨行 他行 本行 行内 同行 同城 异地 小额 大额 普通 实时 快捷 个人 电子 网络 网上 手机 移动 自助 柜面 超级 互联 网转 网银 掌银 atm',
  '银行 人行 工行 农行 中行 建行 交行 招行 邮储 农信 农信银 银联 网联 云闪付 微信 财付通 支付宝 二维码 收钱码 收款码 扫码 经营版 群收款',
  '收款方 付款方 备注 附言 留言 摘要 用途 来自 其他 其它 无 谢谢 请查收',
]

const knownWords = new RegExp(
  [duesWords, periodWords, ...boilerplate]
    .flatMap((words) => words.split(' '))
    .toSorted((a, b) => b.length - a.length)
    .join('|'),
  'g',
)

const lettersOf = (text: string) => text.normalize('NFKC').toLowerCase().replaceAll(/\P{L}/gu, '')

/** Checks that a memo has only dues, months, numbers, the given names and boilerplate. An empty memo is plain. */
export const isPlainMemo = (memo: string, ...names: string[]): boolean =>
  names.reduce((rest, name) => rest.replaceAll(lettersOf(name), ''), lettersOf(memo)).replaceAll(knownWords, '') === ''
