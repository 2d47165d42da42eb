/** Turns pending review steps into tasks for the Today page (今天). */
import { formatNameList, type Context, type LocalizedText, type Task } from '#platform'
import { listPendingReviewSteps, type PendingReviewStep } from './pendingSteps.ts'

type TaskText = Pick<Task, 'title' | 'note' | 'act' | 'href'>

const taskTexts: Record<PendingReviewStep['turn'], (turn: { year: string; names: LocalizedText; organisationId: string }) => TaskText> = {
  ASSESS: ({ year }) => ({
    title: { zh: `写${year}年度个人自评`, en: `Write about yourself for ${year}` },
    note: {
      zh: '民主评议开始了。写写一年来做得怎样、差在哪里。',
      en: 'The review is open: what went well this year, and what is lacking.',
    },
    act: { zh: '写自评', en: 'Write' },
    href: '/reviews/assessment',
  }),
  VOTE: ({ year }) => ({
    title: { zh: `投${year}年度互评票`, en: `Cast your ballot for ${year}` },
    note: { zh: '给其他党员各评一个等次，不记名。', en: 'One grade for each of the others, without your name.' },
    act: { zh: '去投票', en: 'Vote' },
    href: '/reviews/ballot',
  }),
  ON_PAPER: () => ({
    title: { zh: '手机票作废了，请改投纸质票', en: 'Ballots from phones were destroyed: vote on paper' },
    note: {
      zh: '手机票太少，一计票就看得出是谁投的，已经全部作废。请向支部要一张纸质票。',
      en: 'They were so few that the sums would have told who wrote what. Ask your branch for a ballot on paper.',
    },
    act: { zh: '我已投纸质票', en: 'I have voted on paper' },
    href: null,
  }),
  TALLY: ({ year, names, organisationId }) => ({
    title: { zh: `录入票数：${names.zh}`, en: `Enter the votes on ${names.en}` },
    note: {
      zh: '自己的票数由别人录。在办公端录入，用电脑更方便。',
      en: 'Nobody enters their own votes. It is done on the console, best on a computer.',
    },
    act: { zh: '去录入', en: 'Enter them' },
    href: `/console/o/${organisationId}/reviews?year=${year}`,
  }),
  OPINE: ({ year, names }) => ({
    title: { zh: `写评定意见：${names.zh}`, en: `Write the opinion on ${names.en}` },
    note: { zh: `${year}年度民主评议已经计票，等支部写意见。`, en: `The ballots for ${year} are counted; the branch writes its opinions.` },
    act: { zh: '写意见', en: 'Write' },
    href: '/reviews/branch/people',
  }),
  CLOSE: ({ year }) => ({
    title: { zh: `${year}年度评定意见都写好了`, en: `All opinions for ${year} are written` },
    note: { zh: '结束评议后，每人都能看到自己的反馈意见书。', en: 'Once you close the review, everybody can read their letter.' },
    act: { zh: '去结束评议', en: 'Close the review' },
    href: '/reviews/branch',
  }),
}

export const listReviewTasks = async (ctx: Context): Promise<Task[]> =>
  (await listPendingReviewSteps(ctx)).map(({ turn, organisationId, year, names }) => ({
    key: `${turn} ${organisationId} ${year}`,
    kind: `reviews.${turn}`,
    ...taskTexts[turn]({ year, organisationId, names: formatNameList(names) }),
    postId: ctx.caller.post?.id ?? null,
    since: null,
    due: null,
  }))
