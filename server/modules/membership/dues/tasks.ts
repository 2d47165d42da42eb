/** Dues tasks for the Today page (今天). No task shows a member's name or amount. A branch that records dues on paper gets no tasks. */
import { holds } from '#contract/roles'
import { findNode } from '#modules/directory/organisations'
import { type Context, type Node, sql, type Task } from '#platform'
import { addDays, dayOf, inYuan, monthAfter, monthsInWords } from '#rules'
import { type Account, accountsAt, findAccount, thisMonth } from './accounts.ts'
import { isAssessed } from './assess.ts'
import { type Book, collects, hasBook, readBook } from './clerks.ts'
import { figuresOf, listRemittances, moneyOf } from './entries.ts'
import { hasEntries, isTold } from './publish.ts'

type Said = Pick<Task, 'title' | 'note' | 'act' | 'href'> & Partial<Pick<Task, 'since' | 'due'>> & { what: string }

const say = (zh: string, en: string) => ({ zh, en })
const endOf = (month: string) => addDays(`${monthAfter(month)}-01`, -1)

/** Finds the first unpaid month whose collection day has been reached. */
function openBy(ctx: Context, { day }: Book, { months }: Account): string | undefined {
  const last = Number(dayOf(ctx.now).slice(8)) >= (day ?? 1) ? thisMonth(ctx) : monthAfter(thisMonth(ctx), -1)
  return months.find(({ month, due, paid }) => month <= last && paid < due)?.month
}

async function ofMember(ctx: Context): Promise<Said[]> {
  const { subjectId } = ctx.account
  if ((await ctx.find(sql`select from dues.assessment where member_id = ${subjectId} limit 1`)) === undefined) return []
  const own = await findAccount(ctx, subjectId)
  const home = own?.isAtHome === true ? await findNode(ctx, own.organisationId) : undefined
  if (own === undefined || home === undefined || !collects(home)) return []
  const book = await readBook(ctx, home)
  const first = openBy(ctx, book, own)
  // A branch without a clerk records dues on paper, and a clerk records their own payment.
  if (first === undefined || book.clerks.length === 0 || book.keeps) return []
  const [months, names] = [monthsInWords(first, thisMonth(ctx)), book.clerks.map(({ name }) => name)]
  return [
    {
      what: 'pay',
      title: say(`交${months.zh}党费`, `Pay the dues of ${months.en}`),
      note: say(
        `交给${names.join('、')}。别的党员看不到您交没交。`,
        `Pay ${names.join(' or ')}. Other members do not see whether you have.`,
      ),
      act: say('看看交多少', 'See how much'),
      href: '/dues',
      due: endOf(thisMonth(ctx)),
    },
  ]
}

async function ofBranch(ctx: Context, branch: Node, book: Book): Promise<Said[]> {
  const [accounts, now] = [await accountsAt(ctx, branch), thisMonth(ctx)]
  const unset = accounts.filter((account) => !isAssessed(account, now)).length
  const open = accounts.filter((account) => openBy(ctx, book, account) !== undefined).length
  const [{ toRemit }, { kinds }] = await Promise.all([moneyOf(ctx, branch.id, true), figuresOf(ctx, branch.id, `${now}-01`)])
  const [year, month] = [now.slice(0, 4), monthsInWords(now)]
  const tasks: (Said | false)[] = [
    unset > 0 && {
      what: 'assess',
      title: say(`核定${year}年党费：${unset}人`, `Set the dues of ${year}: ${unset} to go`),
      note: say('能填的已经填好，没有变化的按一下就行。', 'What is known is filled in; one press where nothing has changed.'),
      act: say('去核定', 'Set them'),
      href: '/dues/book?part=assess',
    },
    open > 0 && {
      what: 'collect',
      title: say(`收${month.zh}党费：还有${open}人`, `Collect the dues of ${month.en}: ${open} to go`),
      note: say('谁交了就勾谁，收据自动开好。', 'Tick whoever has paid; receipts follow.'),
      act: say('去收党费', 'Collect'),
      href: '/dues/book?part=collect',
      due: endOf(now),
    },
    // Ask for a remittance once all members have paid, or if money from an earlier month is still in the branch.
    toRemit > (open === 0 ? 0 : Math.max(0, kinds.DUES + kinds.VOLUNTARY)) && toSend(toRemit),
  ]
  return tasks.filter((task) => task !== false)
}

const toSend = (fen: number): Said => ({
  what: 'remit',
  title: say(`上缴党费${inYuan(fen)}元`, `Remit ${inYuan(fen)} yuan of dues`),
  note: say('记下上缴，上级核对到分。', 'Write it down; the superior checks it to the fen.'),
  act: say('去上缴', 'Remit'),
  href: '/dues/book?part=money',
})

async function ofCommittee(ctx: Context, node: Node): Promise<Said[]> {
  const { central } = await moneyOf(ctx, node.id, false)
  return central > 0 ? [toSend(central)] : []
}

async function toCheck(ctx: Context, node: Node): Promise<Said[]> {
  const waiting = (await listRemittances(ctx, sql`e.other_id = ${node.id}`)).filter(({ received }) => received === null)
  return Array.from(
    Map.groupBy(waiting, ({ isAllotment }) => isAllotment),
    ([isAllotment, some]) => ({
      what: isAllotment ? 'allotted' : 'receive',
      title: isAllotment
        ? say(`核对上级下拨的党费：${some.length}笔`, `Check allotted dues: ${some.length}`)
        : say(`核对上缴的党费：${some.length}笔`, `Check remitted dues: ${some.length}`),
      note: say('对照银行到账或现金，相符的按一下就行。', 'Compare with the bank or the cash; one press where they agree.'),
      act: say('去核对', 'Check'),
      href: '/dues/book?part=money',
      since: some.at(-1)?.on ?? null,
    }),
  )
}

async function toPublish(ctx: Context, node: Node): Promise<Said[]> {
  const last = Number(thisMonth(ctx).slice(0, 4)) - 1
  if (!(await hasEntries(ctx, node, last)) || (await isTold(ctx, node, last))) return []
  return [
    {
      what: 'publish',
      title: say(`向党员公布${last}年党费收支`, `Publish the dues of ${last}`),
      note: say('数字已经算好，只有总数，没有姓名。', 'The figures are ready: sums, and no names.'),
      act: say('去公布', 'Publish'),
      href: '/dues/book?part=year',
    },
  ]
}

async function ofOffice(ctx: Context, node: Node): Promise<Said[]> {
  const { isKept } = await ctx.get(sql<{ isKept: boolean }>`
    select exists (select from dues.book where county = ${node.county} and organisation_id = ${node.id})
      or exists (select from dues.entry where organisation_id = ${node.id}) or exists (select from dues.entry where other_id = ${node.id})
      or exists (select from members.member m join dues.assessment a on a.member_id = m.id
        where m.county = ${node.county} and m.organisation_id = ${node.id}) as is_kept`)
  if (!isKept) return []
  const book = await readBook(ctx, node)
  if (book.keeps)
    return (
      await Promise.all([toCheck(ctx, node), book.collects ? ofBranch(ctx, node, book) : ofCommittee(ctx, node), toPublish(ctx, node)])
    ).flat()
  if (book.clerks.length > 0) return []
  return [
    {
      what: 'name',
      title: say('定下支部由谁管党费', 'Say who keeps the dues of the branch'),
      note: say('这里有党费账，现在没有人管。', 'Dues are on record here, and nobody keeps them.'),
      act: say('去定人', 'Name a clerk'),
      href: '/dues/book',
    },
  ]
}

export async function tasksOf(ctx: Context): Promise<Task[]> {
  const { post } = ctx.caller
  if (post !== null && (!holds(post.role, 'keep:dues', true) || !hasBook(post.node) || post.node.ended)) return []
  return (await (post === null ? ofMember(ctx) : ofOffice(ctx, post.node))).map(({ what, ...said }) => ({
    key: `dues ${what} ${post?.node.id ?? ''}`,
    kind: `dues.${what}`,
    postId: post?.id ?? null,
    since: null,
    due: null,
    ...said,
  }))
}
