/**
 * `npm run bench -- readers`: reads a generated question bank, Word file and statement at two sizes, each in a process of its own.
 * Prints Markdown. Targets: ten times the size takes at most twelve times the CPU time, and under 600 MB.
 */
import { execFileSync } from 'node:child_process'
import { strToU8, zipSync } from 'fflate'
import { readDocxBlocks } from '#docx'
import { checkFile, definitions, readWorkbook } from '#modules/administration/imports'
import { readStatement } from '#modules/administration/payments'
import { describeMachine, formatMs, formatNumber, formatRatio, formatTable } from './table.ts'

const sizes = [2000, 20_000]
const repeat = (count: number, write: (n: number) => string): string => Array.from({ length: count }, (_, n) => write(n + 1)).join('\n')

/** Each builds a file with this many records, and returns the function that reads it and counts them. */
const readers: Record<string, (count: number) => () => number | Promise<number>> = {
  questions(count) {
    const file = Buffer.from(repeat(count, (n) => `${n}. 水库${n}号的汛期值班应当做到（ ）。\nA.白天值守 B.夜间值守 C.全天值守\n答案：C`))
    return async () => (await checkFile(definitions.questions.format(null), file, 'a.txt', '2026-06-01')).rows.length
  },
  paragraphs(count) {
    const body = repeat(count, (n) => `<p><r><rPr><b/></rPr><t>第${n}条</t></r><r><t>各村应当在汛期前排查地质灾害隐患。</t></r></p>`)
    const file = zipSync({ 'word/document.xml': strToU8(`<document><body>${body}</body></document>`) })
    return () => {
      const read = readDocxBlocks(file)
      return 'blocks' in read ? read.blocks.length : 0
    }
  },
  transactions(count) {
    const rows = repeat(count, (n) => `2026-06-03 09:30:15,用户${n},${n % 10 === 0 ? '收入' : '支出'},¥10.00,支付成功,T${n}`)
    const file = Buffer.from(`交易时间,交易对方,收/支,金额(元),当前状态,交易单号\n${rows}`)
    return async () => {
      const { transfers, debits } = readStatement((await readWorkbook(file, '', { withShown: true })).sheets)
      return transfers.length + debits
    }
  },
}

const [name = '', count] = process.argv.slice(2)
const prepare = readers[name]
if (prepare === undefined) {
  const rows = Object.keys(readers).map((reader) => {
    const [small = 0, , large = 0, megabytes = 0] = sizes.flatMap((size) =>
      String(execFileSync(process.execPath, [import.meta.filename, reader, String(size)]))
        .split(' ')
        .map(Number),
    )
    return [reader, formatMs(small), formatMs(large), formatRatio(large / small), `${formatNumber(megabytes)} MB`]
  })
  console.log(`${formatTable(['records', ...sizes.map(formatNumber), 'ratio', 'peak memory'], rows)}\n\n${describeMachine()}`)
} else {
  // Without a warm-up, compiling would dominate the small run and flatter the ratio.
  await prepare(2000)()
  const [read, start] = [prepare(Number(count)), process.cpuUsage()]
  if ((await read()) !== Number(count)) throw new Error(`not all ${name} were read`)
  const { user, system } = process.cpuUsage(start)
  console.log(`${(user + system) / 1000} ${process.resourceUsage().maxRSS / 1024}`)
}
