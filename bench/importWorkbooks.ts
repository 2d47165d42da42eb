/** Generates fictitious workbooks for `npm run bench -- import`. At scale 1: 820 organisations, 14,000 members and 1,400 posts. */
import { checkCharacter } from '#rules'
import { buildWorkbook } from '../server/test/fixtures/workbook.ts'

export const topName = '金平县委'

export interface Sizes {
  organisations: number
  members: number
  posts: number
  /** The importing county's code and committee. Default: 金平县. */
  county?: { code: string; name: string }
}

export const sizesAt = (scale: number): Sizes => ({
  organisations: Math.round(820 * scale),
  members: Math.round(14_000 * scale),
  posts: Math.round(1400 * scale),
})

/** One committee for every 40 branches. */
const countCommittees = ({ organisations }: Sizes) => Math.ceil(organisations / 41)
const countBranches = (sizes: Sizes) => sizes.organisations - countCommittees(sizes)

const characters = Array.from('安宁和平兴旺永丰长乐新华金银铜石山河江湖林竹松柏梅兰桃杏春秋')
/** A different name of three characters for each number below 27,000. */
const nameOf = (n: number) => [1, 30, 900].map((unit) => characters[Math.floor(n / unit) % 30]).join('')
const committeeName = (n: number) => `${nameOf(n)}镇党委`
const branchName = (n: number) => `${nameOf(n)}村党支部`
const memberName = (n: number) => `${'李王张刘杨陈赵黄周吴'[n % 10]}${nameOf(Math.floor(n / 10)).slice(0, 2)}`
const phoneOf = (n: number) => `198${String(n).padStart(8, '0')}`

function writeSheet(headings: string[], count: number, rowAt: (n: number) => (string | number)[]): Promise<Buffer> {
  return buildWorkbook([['序号', ...headings], ...Array.from({ length: count }, (_, n) => [n + 1, ...rowAt(n)])])
}

export function organisationsWorkbook(sizes: Sizes): Promise<Buffer> {
  const committees = countCommittees(sizes)
  return writeSheet(['党组织名称', '组织类别', '上级党组织', '成立日期'], sizes.organisations, (n) =>
    n < committees
      ? [committeeName(n), '基层党委', sizes.county?.name ?? topName, '1984-03-01']
      : [branchName(n - committees), '党支部', committeeName(n % committees), '2001-07-01'],
  )
}

/** @param isNextMonth of every 200 members one is replaced by a newcomer, one moves, one dies, one has a corrected number and one becomes secretary */
export function rosterWorkbook(sizes: Sizes, isNextMonth = false): Promise<Buffer> {
  const headings = ['姓名', '身份证号', '所在党支部', '性别', '民族', '学历', '人员类别', '入党时间', '转正时间', '手机号', '家庭住址']
  const perBranch = sizes.members / countBranches(sizes)
  return writeSheet(isNextMonth ? [...headings, '党内职务', '变动情况'] : headings, sizes.members, (line) => {
    const change = isNextMonth && line % 40 === 0 ? ['new', 'moved', 'died', 'corrected', 'secretary'][(line / 40) % 5] : undefined
    const n = change === 'new' ? sizes.members + line + 1 : line
    const bornOn = new Date(Date.UTC(1950, 0, 1 + (n % 12_000))).toISOString().slice(0, 10)
    const serial = 101 + Math.floor(n / 12_000) + (change === 'corrected' ? 100 : 0)
    const digits = `${sizes.county?.code ?? '532530'}${bornOn.replaceAll('-', '')}${serial}`
    const branch = (Math.floor(line / perBranch) + Number(change === 'moved')) % countBranches(sizes)
    const remarks = isNextMonth ? [change === 'secretary' ? '书记' : '', change === 'died' ? '去世' : ''] : []
    const person = [serial % 2 === 1 ? '男' : '女', '汉族', '大专', '正式党员', '2008-07-01', '2009-07-01', phoneOf(n)]
    return [
      memberName(n),
      digits + checkCharacter(digits),
      branchName(branch),
      ...person,
      `金平县${nameOf(branch)}村${1 + (n % 200)}号`,
      ...remarks,
    ]
  })
}

/** Lists a secretary for every branch, then recorders for the remaining posts. */
export function postsWorkbook(sizes: Sizes): Promise<Buffer> {
  const branches = countBranches(sizes)
  return writeSheet(['姓名', '手机号', '所在党组织', '岗位'], sizes.posts, (n) => {
    const member = Math.ceil(((n % branches) * sizes.members) / branches) + 1 + Math.floor(n / branches)
    return [memberName(member), phoneOf(member), branchName(n % branches), n < branches ? '支部书记' : '组织委员']
  })
}
