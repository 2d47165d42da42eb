/** Review notifications. Each is sent once per person. */
import { listAlternateApprovers } from '#modules/directory/organisations'
import { findAccountsBySubject, type Context, type Node, retractNotifications, notifyAll } from '#platform'

const messages = {
  opened: {
    title: { zh: '民主评议开始了：请写自评、投互评票', en: 'The review is open: write about yourself and cast your ballot' },
    body: {
      zh: '互评票投出时不带您的身份，票箱里只累加票数，谁也查不出哪张是您的。',
      en: 'Your ballot is handed in as nobody, and the box keeps only sums: nobody can ever tell which was yours.',
    },
    href: () => '/reviews',
  },
  lost: {
    title: { zh: '票箱断过电：请打开一次本平台，票会自动重投', en: 'The ballot box lost its power: open the app once' },
    body: {
      zh: '您投的票还封存在您的手机上，打开后自动重新投进票箱，不用再选。',
      en: 'Your ballot is still sealed on your phone and goes into the new box by itself; there is nothing to choose again.',
    },
    href: () => '/reviews',
  },
  destroyed: {
    title: { zh: '手机票没有计入，请投纸质票', en: 'Ballots from phones were not counted: please vote on paper' },
    body: {
      zh: '手机票太少，一计票就看得出是谁投的，已经全部作废。请向支部要一张纸质票。',
      en: 'They were so few that the sums would have told who wrote what, so all were destroyed. Ask your branch for a ballot on paper.',
    },
    href: () => '/reviews',
  },
  closed: {
    title: { zh: '您的民主评议反馈意见书可以看了', en: 'Your letter of the review is ready' },
    body: { zh: '只有您自己和支部书记能打开。', en: 'Only you and the secretary can open it.' },
    href: (year: string) => `/reviews/letter/${year}`,
  },
} as const

/**
 * Notifies those of the given members who have an account.
 * @param once suffix of the deduplication key, for events that can happen more than once
 */
export async function notifyReviewedMembers(
  ctx: Context,
  { id, name }: Pick<Node, 'id' | 'name'>,
  year: string,
  members: readonly { memberId: string }[],
  type: keyof typeof messages,
  once = '',
): Promise<void> {
  const accounts = await findAccountsBySubject(
    ctx,
    members.map(({ memberId }) => memberId),
  )
  const { title, body, href } = messages[type]
  await notifyAll(ctx, accounts.values(), {
    kind: 'reviews.notice',
    title,
    body,
    because: { zh: `您参加${name}${year}年度民主评议。`, en: `You are reviewed in ${name} for ${year}.` },
    href: href(year),
    once: `reviews.${type}:${id}:${year}${once}`,
  })
}

/** Tasks that officers cannot do for themselves, with the permission that a substitute needs. */
const substituteTasks = {
  toAssess: {
    may: 'assess:member',
    title: (name: string) => ({ zh: `请您写${name}的评定意见`, en: `Please write the opinion on ${name}` }),
    body: (branch: string) => ({
      zh: `${branch}正在写评定意见，本人的要由别人写。`,
      en: `${branch} is writing its opinions; nobody writes their own.`,
    }),
    because: { zh: '评定意见不由本人写，轮到您。', en: 'Nobody assesses themselves; it is your turn.' },
  },
  toTally: {
    may: 'write:review',
    title: (name: string) => ({ zh: `请您录入${name}的票数`, en: `Please enter the votes on ${name}` }),
    body: (branch: string) => ({
      zh: `${branch}正在录入纸质票，本人的要由别人录。请在办公端录入。`,
      en: `${branch} is entering its votes on paper; nobody enters their own. Do it on the console.`,
    }),
    because: { zh: '自己的票数不由自己录，轮到您。', en: 'Nobody enters their own votes; it is your turn.' },
  },
} as const

/** Returns the deduplication key of a request to do this task for a member. */
export const substituteRequestKey = (type: keyof typeof substituteTasks, memberId: string, year: string) =>
  `reviews.${type}:${memberId}:${year}`

/**
 * Asks other officers to do this task for the caller, and retracts the requests that are complete.
 * @param isPending whether the task is still open for a member
 */
export async function notifySubstitutes<Person extends { memberId: string; name: string }>(
  ctx: Context,
  branch: Node,
  year: string,
  type: keyof typeof substituteTasks,
  people: readonly Person[],
  isPending: (person: Person) => boolean,
): Promise<void> {
  const done = people.filter((person) => !isPending(person))
  await retractNotifications(
    ctx,
    done.map(({ memberId }) => substituteRequestKey(type, memberId, year)),
  )
  const own = people.find(({ memberId }) => memberId === ctx.account.subjectId)
  if (own === undefined || done.includes(own)) return
  const { may, title, body, because } = substituteTasks[type]
  await notifyAll(ctx, await listAlternateApprovers(ctx, branch, may, { subjects: [own.memberId] }), {
    kind: `reviews.${type}`,
    title: title(own.name),
    body: body(branch.name),
    because,
    href: `/reviews/branch?of=${branch.id}`,
    once: substituteRequestKey(type, own.memberId, year),
  })
}
